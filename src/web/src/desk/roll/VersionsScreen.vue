<script setup lang="ts">
/** Lists the versions of the roll with their date, author, number of voters and total area. */
import { computed, ref, shallowRef } from 'vue';
import { area, people } from '../../base/figures.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { isInGroup, usePlace } from '../work.ts';
import NoRoll from './NoRoll.vue';
import RestoreDialog from './RestoreDialog.vue';
import RollTabs from './RollTabs.vue';
import { staffNames } from './staff.ts';
import { ORIGINS, TEXTS, versionName } from './words.ts';

const { community } = defineProps<{ community: string }>();
const names = useQuery(() => staffNames(community));
const newestId = ref('');

async function loadPage({ cursor }: ListQuery) {
  const rows = await api.GET('/api/v1/communities/{community}/roll/versions', {
    params: { path: { community }, query: { ...(cursor && { cursor }) } },
  });
  if (!cursor) newestId.value = rows.items[0]?.id ?? '';
  return rows;
}

const context = usePlace();
const mayRestore = computed(() => isInGroup(context.community.value));
const versionToRestore = shallowRef<Schema<'RollVersion'>>();
/** Incremented to reload the list. */
const reloadCount = ref(0);

function finishRestore(): void {
  versionToRestore.value = undefined;
  reloadCount.value += 1;
}

const RESTORE = bilingual('恢复这一版', 'Restore');
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <RollTabs :community="community" />
  <ListFrame :key="reloadCount" :page="loadPage">
    <template #default="{ rows }">
      <div class="scroll">
        <table class="list">
          <thead>
            <tr>
              <th>{{ t(TEXTS.version) }}</th>
              <th>{{ t(TEXTS.made) }}</th>
              <th>{{ t(TEXTS.origin) }}</th>
              <th>{{ t(TEXTS.staff) }}</th>
              <th>{{ t(TEXTS.total) }}</th>
              <th><span class="unseen">{{ t(TEXTS.changes) }}</span></th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="version in rows" :key="version.id">
              <td>{{ t(versionName(version.number)) }}</td>
              <td>{{ t(moment(version.made_at)) }}</td>
              <td>{{ t(ORIGINS[version.origin]) }}</td>
              <td lang="zh-CN">{{ names.value?.get(version.made_by) }}</td>
              <td>
                {{ t(people((version.parking_counts ? version.with_parking : version.without_parking).people)) }} ·
                {{ t(area((version.parking_counts ? version.with_parking : version.without_parking).area_centi_m2)) }}
              </td>
              <td>
                <RouterLink v-if="version.number > 1" :to="linkTo(`roll/versions/${version.id}`, community)">
                  {{ t(TEXTS.changes) }}
                </RouterLink>
                <button
                  v-if="mayRestore && version.id !== newestId"
                  type="button"
                  class="small-button"
                  @click="versionToRestore = version"
                >
                  {{ t(RESTORE) }}
                </button>
              </td>
            </tr>
          </tbody>
        </table>
      </div>
    </template>
    <template #none><NoRoll :community="community" /></template>
  </ListFrame>
  <RestoreDialog
    v-if="versionToRestore"
    :community="community"
    :version="versionToRestore.id"
    :number="versionToRestore.number"
    :base="newestId"
    @close="versionToRestore = undefined"
    @done="finishRestore"
  />
</template>
