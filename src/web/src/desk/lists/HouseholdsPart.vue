<script setup lang="ts">
/** Shows which households have responded, but not their answers. */
import { area } from '../../base/figures.ts';
import { t } from '../../i18n/index.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { findHouseholds, formatUnits } from './households.ts';
import type { Household, ListPath } from './list.ts';
import { describeSigning, TEXTS } from './words.ts';

const { path, households } = defineProps<{ path: ListPath; households: readonly Household[] }>();
const PAGE_SIZE = 30;

async function loadPage({
  q = '',
  state,
  cursor = '0',
}: ListQuery): Promise<{ items: Household[]; count: number; next?: string }> {
  const found = q ? await findHouseholds(path, q) : households;
  const matches = found.filter(({ answered }) => state === 'all' || answered === (state === 'answered'));
  const end = Number(cursor) + PAGE_SIZE;
  return {
    items: matches.slice(Number(cursor), end),
    count: matches.length,
    ...(end < matches.length && { next: String(end) }),
  };
}
const STATES = { all: TEXTS.everybody, silent: TEXTS.didNotAnswer, answered: TEXTS.answeredLabel };
</script>

<template>
  <h2>{{ t(TEXTS.households) }}</h2>
  <ListFrame
    v-slot="{ rows }"
    :key="households.map(({ at, withdrawn }) => at ?? withdrawn).join()"
    :page="loadPage"
    :search="t(TEXTS.flat)"
    :states="STATES"
  >
    <div class="scroll" tabindex="0">
      <table class="list">
        <thead>
          <tr>
            <th>{{ t(TEXTS.flat) }}</th>
            <th>{{ t(TEXTS.name) }}</th>
            <th class="number minor">{{ t(TEXTS.area) }}</th>
            <th>{{ t(TEXTS.state) }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="household in rows" :key="household.voter">
            <td>{{ t(formatUnits(household.units)) }}</td>
            <td lang="zh-CN">{{ household.name }}</td>
            <td class="number minor">{{ t(area(household.area)) }}</td>
            <td v-if="household.answered && household.way && household.at">
              <span class="tag good">{{ t(TEXTS.answeredLabel) }}</span>
              {{ ' ' }}
              <small>{{ t(describeSigning(household.way, household.at)) }}</small>
            </td>
            <td v-else-if="household.withdrawn"><span class="tag">{{ t(TEXTS.withdrawnLabel) }}</span></td>
            <td v-else>
              {{ t(TEXTS.didNotAnswer) }}
              <small v-if="!household.has_phone">{{ t(TEXTS.noPhone) }}</small>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </ListFrame>
</template>
