<script setup lang="ts">
/** Shows which households have responded, but not their answers. */
import { area } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { findHouseholds, formatUnits } from './households.ts';
import type { Household, ListPath } from './list.ts';
import { describeSigning, T } from './words.ts';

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
const STATES = Object.entries({ all: T.everybody, silent: T.didNotAnswer, answered: T.answeredLabel });
</script>

<template>
  <h2>{{ say(T.households) }}</h2>
  <ListFrame
    v-slot="{ rows }"
    :key="households.map(({ at, withdrawn }) => at ?? withdrawn).join()"
    :page="loadPage"
    :search="say(T.flat)"
    :states="STATES.map(([value, name]) => ({ value, name: say(name) }))"
  >
    <div class="scroll" tabindex="0">
      <table class="list">
        <thead>
          <tr
            ><th>{{ say(T.flat) }}</th><th>{{ say(T.name) }}</th><th class="number minor">{{ say(T.area) }}</th
            ><th>{{ say(T.state) }}</th></tr
          >
        </thead>
        <tbody>
          <tr v-for="household in rows" :key="household.voter">
            <td>{{ say(formatUnits(household.units)) }}</td>
            <td lang="zh-CN">{{ household.name }}</td>
            <td class="number minor">{{ say(area(household.area)) }}</td>
            <td v-if="household.answered && household.way && household.at"
              ><span class="tag good">{{ say(T.answeredLabel) }}</span>{{ ' '
              }}<small>{{ say(describeSigning(household.way, household.at)) }}</small></td
            >
            <td v-else-if="household.withdrawn"><span class="tag">{{ say(T.withdrawnLabel) }}</span></td>
            <td v-else>{{ say(T.didNotAnswer) }} <small v-if="!household.has_phone">{{ say(T.noPhone) }}</small></td>
          </tr>
        </tbody>
      </table>
    </div>
  </ListFrame>
</template>
