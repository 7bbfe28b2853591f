<script setup lang="ts">
/** The audit log (操作记录): who did what, and who viewed whose data. */
import { room } from '../../base/figures.ts';
import { describeOfficialTotals } from '../../base/official-totals.ts';
import type { RowOf, Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import ListTable from '../parts/ListTable.vue';
import { PURPOSES } from '../roll/words.ts';
import { TEXTS } from './words.ts';

const { community } = defineProps<{ community: string }>();
const path = { community };
const loadPage = (query: ListQuery) =>
  api.GET('/api/v1/communities/{community}/audit', { params: { path, query: { limit: 100, names: true, ...query } } });

/** Returns the reason that the user gave for viewing an owner's data. */
function describePurpose({ details }: RowOf<'/api/v1/communities/{community}/audit'>): string {
  const purpose = PURPOSES.find(({ value }) => value === (details as Readonly<Record<string, unknown>>)['purpose']);
  return purpose ? t(purpose.name) : '';
}

/** Returns the official totals that the entry recorded, if any. */
function describeTotals({ action, details }: RowOf<'/api/v1/communities/{community}/audit'>): string {
  return action === 'roll.official_totals_entered'
    ? t(describeOfficialTotals(details as unknown as Schema<'OfficialTotals'>))
    : '';
}

/** Returns the flats affected by a decision about owners with the same name. */
function listFlats({ details }: RowOf<'/api/v1/communities/{community}/audit'>): string {
  const flats = (details as Readonly<Record<string, unknown>>)['flats'];
  return typeof flats === 'string' ? flats : '';
}
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.log) }}</h1>
  <p class="soft">{{ t(TEXTS.logNote) }}</p>
  <ListFrame
    v-slot="{ rows }"
    :page="loadPage"
    :search="t(TEXTS.findLog)"
    :states="{ all: TEXTS.all, look: TEXTS.dataAccess, change: TEXTS.changes }"
    :orders="{ newest: TEXTS.newest, oldest: TEXTS.oldest }"
    :sheet="{ path: `/api/v1/communities/${community}/audit`, name: t(TEXTS.log) }"
    :empty="TEXTS.noEntry"
  >
    <ListTable :headings="[TEXTS.time, TEXTS.who, TEXTS.what, TEXTS.flat]">
      <tr v-for="entry in rows" :key="entry.seq">
        <td>{{ t(moment(entry.at)) }}</td>
        <td lang="zh-CN">{{ entry.name ?? t(TEXTS.service) }}</td>
        <td>
          {{ t(entry.words) }}
          <small v-if="describePurpose(entry)">{{ t(TEXTS.why) }} {{ describePurpose(entry) }}</small>
          <small v-if="describeTotals(entry)">{{ describeTotals(entry) }}</small>
        </td>
        <td lang="zh-CN">
          {{ entry.address ? t(room(entry.address)) : (entry.room ?? listFlats(entry)) }}
          {{ entry.nominee }}
        </td>
      </tr>
    </ListTable>
  </ListFrame>
</template>
