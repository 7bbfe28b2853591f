<script setup lang="ts">
/**
 * Shows the objections to a consultation, with a link to add one. They are shown separately from the consultation's
 * result.
 */
import { fetchJson } from '../../base/api.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { toQueryString, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { describeObjectionCounts } from './issue.ts';
import IssueCards from './IssueCards.vue';
import { TEXTS } from './words.ts';

const { community, list } = defineProps<{ community: string; list: string }>();
const count = defineModel<Schema<'IssueFigures'> | undefined>('count');
async function loadPage(cursor: string | undefined): Promise<Schema<'PublicIssues'>> {
  const response = await fetchJson(`communities/${community}/issues${toQueryString({ list, cursor })}`);
  count.value = response.count;
  return response;
}
</script>

<template>
  <section v-if="count" class="card">
    <h2>{{ t(describeObjectionCounts(count)) }}</h2>
    <p class="small">{{ t(TEXTS.objectionNote) }}</p>
    <a class="button" :href="`#/issues/list/${list}`">{{ t(TEXTS.raiseObjection) }}</a>
  </section>
  <MoreRows :page="loadPage">
    <template #default="{ rows }"><IssueCards :issues="rows" /></template>
  </MoreRows>
</template>
