<script setup lang="ts">
/** 版本和改动: when the roll changed, by whom, and how many people and how much area it has since. */
import { computed, ref, shallowRef } from 'vue';
import { said } from '../../audit/said.ts';
import { area, people } from '../../base/figures.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { isInGroup, usePlace } from '../work.ts';
import NoRoll from './NoRoll.vue';
import RestoreDialog from './RestoreDialog.vue';
import RollTabs from './RollTabs.vue';
import { staffNames } from './staff.ts';
import { ORIGINS, T, versionName } from './words.ts';

const { community } = defineProps<{ community: string }>();
const names = ask(() => staffNames(community));
const newest = ref('');
async function page({ cursor }: ListQuery) {
  const rows = await read(
    api.GET('/api/v1/communities/{community}/roll/versions', {
      params: { path: { community }, query: { ...(cursor && { cursor }) } },
    }),
  );
  if (!cursor) newest.value = rows.items[0]?.id ?? '';
  return rows;
}
const place = usePlace();
const restores = computed(() => isInGroup(place.community.value));
const chosen = shallowRef<Schema<'RollVersion'>>();
/** Grows when the list has to be read again. */
const restored = ref(0);
function done(): void {
  chosen.value = undefined;
  restored.value += 1;
}
const RESTORE = said('恢复这一版', 'Restore');
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <RollTabs :community="community" />
  <ListFrame :key="restored" :page="page">
    <template #default="{ rows }">
      <div class="scroll">
        <table class="list">
          <thead>
            <tr>
              <th>{{ say(T.version) }}</th>
              <th>{{ say(T.made) }}</th>
              <th>{{ say(T.origin) }}</th>
              <th>{{ say(T.staff) }}</th>
              <th>{{ say(T.total) }}</th>
              <th><span class="unseen">{{ say(T.changes) }}</span></th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="own in rows" :key="own.id">
              <td>{{ say(versionName(own.number)) }}</td>
              <td>{{ say(moment(own.made_at)) }}</td>
              <td>{{ say(ORIGINS[own.origin]) }}</td>
              <td lang="zh-CN">{{ names.value?.get(own.made_by) }}</td>
              <td>
                {{ say(people((own.parking_counts ? own.with_parking : own.without_parking).people)) }} ·
                {{ say(area((own.parking_counts ? own.with_parking : own.without_parking).area_centi_m2)) }}
              </td>
              <td>
                <RouterLink v-if="own.number > 1" :to="linkTo(`roll/versions/${own.id}`, community)">{{
                  say(T.changes)
                }}</RouterLink>
                <button v-if="restores && own.id !== newest" type="button" class="small-button" @click="chosen = own">{{
                  say(RESTORE)
                }}</button>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </template>
    <template #none><NoRoll :community="community" /></template>
  </ListFrame>
  <RestoreDialog
    v-if="chosen"
    :community="community"
    :version="chosen.id"
    :number="chosen.number"
    :base="newest"
    @close="chosen = undefined"
    @done="done"
  />
</template>
