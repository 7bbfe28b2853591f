<script setup lang="ts">
/** Lists the versions of the roll with their date, author, number of voters and total area. */
import { ref, shallowRef } from 'vue';
import { area, people } from '../../base/figures.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { useCommunity } from '../parts/place.ts';
import NoRoll from './NoRoll.vue';
import RestoreDialog from './RestoreDialog.vue';
import RollTabs from './RollTabs.vue';
import { staffNames } from './staff.ts';
import { votingTotals } from './voters.ts';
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

const { isEditor } = useCommunity();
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
  <RollTabs />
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
                {{ t(people(votingTotals(version).people)) }} ·
                {{ t(area(votingTotals(version).area_centi_m2)) }}
              </td>
              <td>
                <RouterLink v-if="version.number > 1" :to="linkTo(`roll/versions/${version.id}`, community)">
                  {{ t(TEXTS.changes) }}
                </RouterLink>
                <button
                  v-if="isEditor && version.id !== newestId"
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
    <template #none><NoRoll /></template>
  </ListFrame>
  <RestoreDialog
    v-if="versionToRestore"
    :restored="versionToRestore"
    :base="newestId"
    @close="versionToRestore = undefined"
    @done="finishRestore"
  />
</template>
