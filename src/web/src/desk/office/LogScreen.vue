<script setup lang="ts">
/** The audit log (操作记录): who did what, and who viewed whose data. */
import type { RowOf } from '../../base/asked.ts';
import { room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { PURPOSES } from '../roll/words.ts';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const path = { community };
const loadPage = (query: ListQuery) =>
  read(
    api.GET('/api/v1/communities/{community}/audit', {
      params: { path, query: { limit: 100, names: true, ...query } },
    }),
  );

/** Returns the reason that the user gave for viewing an owner's data. */
function describePurpose({ details }: RowOf<'/api/v1/communities/{community}/audit'>): string {
  const purpose = PURPOSES.find(({ value }) => value === (details as Readonly<Record<string, unknown>>)['purpose']);
  return purpose ? say(purpose.name) : '';
}

/** Returns the flats affected by a decision about owners with the same name. */
function listFlats({ details }: RowOf<'/api/v1/communities/{community}/audit'>): string {
  const flats = (details as Readonly<Record<string, unknown>>)['flats'];
  return typeof flats === 'string' ? flats : '';
}
</script>

<template>
  <h1 class="unseen">{{ say(T.log) }}</h1>
  <p class="soft">{{ say(T.logNote) }}</p>
  <ListFrame
    :page="loadPage"
    :search="say(T.findLog)"
    :states="[
      { value: 'all', name: say(T.all) },
      { value: 'look', name: say(T.dataAccess) },
      { value: 'change', name: say(T.changes) },
    ]"
    :orders="[
      { value: 'newest', name: say(T.newest) },
      { value: 'oldest', name: say(T.oldest) },
    ]"
    :sheet="{ path: `/api/v1/communities/${community}/audit`, name: say(T.log) }"
  >
    <template #default="{ rows }">
      <div class="scroll">
        <table class="list">
          <thead>
            <tr>
              <th scope="col">{{ say(T.time) }}</th>
              <th scope="col">{{ say(T.who) }}</th>
              <th scope="col">{{ say(T.what) }}</th>
              <th scope="col">{{ say(T.flat) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="entry in rows" :key="entry.seq">
              <td>{{ say(moment(entry.at)) }}</td>
              <td lang="zh-CN">{{ entry.name ?? say(T.service) }}</td>
              <td>
                {{ say(entry.words) }}
                <small v-if="describePurpose(entry)">{{ say(T.why) }} {{ describePurpose(entry) }}</small>
              </td>
              <td lang="zh-CN"
                >{{ entry.address ? say(room(entry.address)) : (entry.room ?? listFlats(entry)) }}
                {{ entry.nominee }}</td
              >
            </tr>
          </tbody>
        </table>
      </div>
    </template>
    <template #none><p class="empty">{{ say(T.noEntry) }}</p></template>
  </ListFrame>
</template>
