<script setup lang="ts">
/** Lists the flats on the current roll by building, with links to their details. */
import { computed } from 'vue';
import { useRoute, useRouter } from 'vue-router';
import { area, building as nameBuilding, count } from '../../base/figures.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import ListTable from '../parts/ListTable.vue';
import { useCommunity } from '../parts/place.ts';
import FlatLink from './FlatLink.vue';
import NoRoll from './NoRoll.vue';
import RollTabs from './RollTabs.vue';
import TotalsNote from './totals/TotalsNote.vue';
import { TEXTS, USES } from './words.ts';

const { community } = defineProps<{ community: string }>();
const { isEditor } = useCommunity();
const route = useRoute();
const router = useRouter();

const path = { community };
const buildings = useQuery(() => api.GET('/api/v1/communities/{community}/roll/buildings', { params: { path } }));
const building = computed(() => String(route.query['building'] ?? ''));
const chooseBuilding = (event: Event): Promise<unknown> =>
  router.replace({ query: { ...route.query, building: (event.target as HTMLSelectElement).value || undefined } });

const buildingFilter = computed(() => (building.value ? { building: building.value } : {}));
const loadPage = (listQuery: ListQuery) =>
  api.GET('/api/v1/communities/{community}/roll/units', {
    params: { path, query: { limit: 100, ...buildingFilter.value, ...listQuery } },
  });

/** The API omits areas for canvassers. */
const hasAreas = (rows: readonly Schema<'RollUnit'>[]): boolean =>
  rows.some((flat) => typeof flat.area_centi_m2 === 'number');
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <RollTabs />
  <TotalsNote v-if="isEditor" :community="community" />
  <ListFrame
    :key="building"
    :page="loadPage"
    :search="t(TEXTS.find)"
    :states="{ all: TEXTS.anyUse, ...USES }"
    :orders="{ address: TEXTS.byRoom, largest: TEXTS.byArea }"
    :sheet="{ path: `/api/v1/communities/${community}/roll/units`, query: buildingFilter, name: t(TEXTS.heading) }"
  >
    <template #more>
      <select
        v-if="(buildings.value?.items.length ?? 0) > 1"
        :value="building"
        :aria-label="t(TEXTS.building)"
        @change="chooseBuilding"
      >
        <option value="">{{ t(TEXTS.everywhere) }}</option>
        <option v-for="option in buildings.value?.items" :key="option.name" :value="option.name">
          {{ t(nameBuilding(option.name)) }} · {{ count(option.units) }}
        </option>
      </select>
    </template>
    <template #default="{ rows }">
      <ListTable
        :headings="[TEXTS.room, TEXTS.owners, hasAreas(rows) && TEXTS.area, TEXTS.use]"
        :numbers="[TEXTS.area]"
      >
        <tr v-for="flat in rows" :key="flat.id">
          <td><FlatLink :flat="flat" /></td>
          <td lang="zh-CN">{{ flat.names }}</td>
          <td v-if="hasAreas(rows)" class="number">{{ t(area(flat.area_centi_m2 ?? 0)) }}</td>
          <td>{{ t(USES[flat.use]) }}</td>
        </tr>
      </ListTable>
    </template>
    <template v-if="buildings.value?.items.length === 0" #none><NoRoll /></template>
  </ListFrame>
</template>
