<script setup lang="ts">
/** Lists the flats that changed between two versions of the roll. */
import { computed } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api, readAll } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import ChangesTable from './ChangesTable.vue';
import RollTabs from './RollTabs.vue';
import { TEXTS, versionName } from './words.ts';

const { community, version } = defineProps<{ community: string; version: string }>();
const route = useRoute();
const router = useRouter();

const versionsQuery = useQuery(async () => {
  const [current, all] = await Promise.all([
    api.GET('/api/v1/communities/{community}/roll/versions/{version}', { params: { path: { community, version } } }),
    readAll('/api/v1/communities/{community}/roll/versions', { path: { community } }),
  ]);

  return { current, older: all.filter(({ number }) => number < current.number) };
});

const since = computed(() => String(route.query['since'] ?? ''));
const chooseBaseVersion = (event: Event): Promise<unknown> =>
  router.replace({ query: { since: (event.target as HTMLSelectElement).value } });

const loadPage = ({ cursor }: ListQuery) =>
  api.GET('/api/v1/communities/{community}/roll/versions/{version}/changes', {
    params: {
      path: { community, version },
      query: { limit: 100, ...(since.value && { since: since.value }), ...(cursor && { cursor }) },
    },
  });
</script>

<template>
  <RollTabs />
  <AskedPart v-slot="{ value: { current, older } }" :asked="versionsQuery">
    <h1>{{ t(TEXTS.heading) }} · {{ t(versionName(current.number)) }}</h1>
    <p>
      {{ t(moment(current.made_at)) }}<template v-if="current.reason"> · {{ t(TEXTS.why) }} {{ current.reason }}</template>
    </p>
    <p v-if="older.length === 0" class="empty">{{ t(TEXTS.first) }}</p>
    <template v-else>
      <p v-if="older.length > 1" class="filters">
        <label for="since">{{ t(TEXTS.compare) }}</label>
        <select id="since" :value="since || older[0]?.id" @change="chooseBaseVersion">
          <option v-for="earlier in older" :key="earlier.id" :value="earlier.id">
            {{ t(versionName(earlier.number)) }} · {{ t(moment(earlier.made_at)) }}
          </option>
        </select>
      </p>
      <ListFrame v-slot="{ rows }" :key="since" :page="loadPage" :empty="TEXTS.same">
        <ChangesTable :changes="rows" current="after" />
      </ListFrame>
    </template>
  </AskedPart>
</template>
