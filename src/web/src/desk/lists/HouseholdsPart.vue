<script setup lang="ts">
/** Who has answered and who has not, without the answers. */
import { area } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { moment } from '../calendar.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { findHouseholds, nameUnits } from './households.ts';
import type { Household } from './list.ts';
import { T, WAYS } from './words.ts';

const { households } = defineProps<{ households: readonly Household[] }>();
const PAGE_SIZE = 30;

function page({ q = '', state, cursor = '0' }: ListQuery): Promise<{ items: Household[]; count: number; next?: string }> {
  const found = findHouseholds(households, q).filter(({ answered }) => state === 'all' || answered === (state === 'answered'));
  const end = Number(cursor) + PAGE_SIZE;
  return Promise.resolve({ items: found.slice(Number(cursor), end), count: found.length, ...(end < found.length && { next: String(end) }) });
}
const STATES = Object.entries({ all: T.everybody, silent: T.silent, answered: T.answered });
</script>

<template>
  <h2>{{ say(T.households) }}</h2>
  <ListFrame v-slot="{ rows }" :key="households.map(({ at }) => at).join()" :page="page" :search="say(T.flat)" :states="STATES.map(([value, name]) => ({ value, name: say(name) }))">
    <div class="scroll" tabindex="0">
      <table class="list">
        <thead>
          <tr><th>{{ say(T.flat) }}</th><th>{{ say(T.name) }}</th><th class="number minor">{{ say(T.area) }}</th><th>{{ say(T.state) }}</th></tr>
        </thead>
        <tbody>
          <tr v-for="home in rows" :key="home.voter">
            <td>{{ say(nameUnits(home.units)) }}</td>
            <td lang="zh-CN">{{ home.name }}</td>
            <td class="number minor">{{ say(area(home.area)) }}</td>
            <td v-if="home.answered && home.way && home.at"><span class="tag good">{{ say(T.answered) }}</span> <small>{{ say(WAYS[home.way]) }} · {{ say(moment(home.at)) }}</small></td>
            <td v-else>{{ say(T.silent) }} <small v-if="!home.has_phone">{{ say(T.noPhone) }}</small></td>
          </tr>
        </tbody>
      </table>
    </div>
  </ListFrame>
</template>
