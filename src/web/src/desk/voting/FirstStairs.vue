<script setup lang="ts">
/** Lists the stairwells to visit first, because their outstanding votes would raise turnout the most. */
import { computed } from 'vue';
import { area, count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { nameStair } from '../words.ts';
import { sumOf, type OpenStair } from './gap.ts';
import { enoughStairs, otherStairs, T } from './words.ts';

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
    { name: T.sum, ...sum(stairs.value) },
  ];
});
const hasCanvassers = computed(() => visibleStairs.value.some(({ canvassers }) => canvassers.length > 0));
</script>

<template>
  <section class="card first-card">
    <header><h2>{{ say(enough > 0 ? enoughStairs(enough) : T.mostOpen) }}</h2></header>
    <p v-if="stairs.length === 0" class="empty">{{ say(T.allVoted) }}</p>
    <table v-else class="list">
      <thead>
        <tr>
          <th scope="col">{{ say(T.stair) }}</th>
          <th v-if="hasCanvassers" scope="col" class="minor">{{ say(T.canvasser) }}</th>
          <th scope="col" class="number">{{ say(T.open) }}</th>
          <th scope="col" class="number">{{ say(T.area) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="stair in visibleStairs" :key="nameStair(stair).zh">
          <th scope="row">{{ say(nameStair(stair)) }}</th>
          <td v-if="hasCanvassers" class="minor soft" lang="zh-CN">{{ stair.canvassers.join('、') }}</td>
          <td class="number">{{ count(stair.open.people) }}</td>
          <td class="number">{{ say(area(stair.open.area)) }}</td>
        </tr>
        <tr v-for="sum in summaryRows" :key="sum.name.en" :class="{ sum: sum.name === T.sum }">
          <th scope="row">{{ say(sum.name) }}</th>
          <td v-if="hasCanvassers" class="minor" />
          <td class="number">{{ count(sum.people) }}</td>
          <td class="number">{{ say(area(sum.area)) }}</td>
        </tr>
      </tbody>
    </table>
    <div class="buttons"><slot /></div>
  </section>
</template>
