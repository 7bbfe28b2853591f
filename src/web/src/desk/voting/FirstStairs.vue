<script setup lang="ts">
/** Lists the stairwells to visit first, because their outstanding votes would raise turnout the most. */
import { computed } from 'vue';
import { area, count } from '../../base/figures.ts';
import { t } from '../../i18n/index.ts';
import { nameStair } from '../words.ts';
import { sumOf, type OpenStair } from './gap.ts';
import { enoughStairs, otherStairs, TEXTS } from './words.ts';

const { ranked, enough } = defineProps<{
  ranked: readonly OpenStair[];
  /** How many stairwells are needed to close the turnout gap. 0 if there is no gap or it cannot be closed. */
  enough: number;
}>();

const MAX_ROWS = 6;
const stairs = computed(() => ranked.filter(({ open }) => open.people > 0).slice(0, enough || MAX_ROWS));
/** Stairwells that do not fit are combined into one summary row. */
const visibleStairs = computed(() =>
  stairs.value.length > MAX_ROWS ? stairs.value.slice(0, MAX_ROWS - 1) : stairs.value,
);
const summaryRows = computed(() => {
  const others = stairs.value.slice(visibleStairs.value.length);
  const sum = (group: readonly OpenStair[]) => sumOf(group.map(({ open }) => open));
  return [
    ...(others.length > 0 ? [{ name: otherStairs(others.length), ...sum(others) }] : []),
    { name: TEXTS.sum, ...sum(stairs.value) },
  ];
});
const hasCanvassers = computed(() => visibleStairs.value.some(({ canvassers }) => canvassers.length > 0));
</script>

<template>
  <section class="card first-card">
    <header><h2>{{ t(enough > 0 ? enoughStairs(enough) : TEXTS.mostOpen) }}</h2></header>
    <p v-if="stairs.length === 0" class="empty">{{ t(TEXTS.allVoted) }}</p>
    <table v-else class="list">
      <thead>
        <tr>
          <th scope="col">{{ t(TEXTS.stair) }}</th>
          <th v-if="hasCanvassers" scope="col" class="minor">{{ t(TEXTS.canvasser) }}</th>
          <th scope="col" class="number">{{ t(TEXTS.open) }}</th>
          <th scope="col" class="number">{{ t(TEXTS.area) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="stair in visibleStairs" :key="nameStair(stair).zh">
          <th scope="row">{{ t(nameStair(stair)) }}</th>
          <td v-if="hasCanvassers" class="minor soft" lang="zh-CN">{{ stair.canvassers.join('、') }}</td>
          <td class="number">{{ count(stair.open.people) }}</td>
          <td class="number">{{ t(area(stair.open.area)) }}</td>
        </tr>
        <tr v-for="sum in summaryRows" :key="sum.name.en" :class="{ sum: sum.name === TEXTS.sum }">
          <th scope="row">{{ t(sum.name) }}</th>
          <td v-if="hasCanvassers" class="minor" />
          <td class="number">{{ count(sum.people) }}</td>
          <td class="number">{{ t(area(sum.area)) }}</td>
        </tr>
      </tbody>
    </table>
    <div class="buttons"><slot /></div>
  </section>
</template>
