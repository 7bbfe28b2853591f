<script setup lang="ts">
/** The objections to a named list, apart from its result, and the way to add one. */
import { fetchJson } from '../../base/api.ts';
import { query, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { countObjections } from './issue.ts';
import IssueCards from './IssueCards.vue';
import { T } from './words.ts';

const { community, list } = defineProps<{ community: string; list: string }>();
const count = defineModel<Schema<'IssueFigures'> | undefined>('count');
async function page(cursor: string | undefined): Promise<Schema<'PublicIssues'>> {
  const read = await fetchJson(`communities/${community}/issues${query({ list, cursor })}`);
  count.value = read.count;
  return read;
}
</script>

<template>
  <section v-if="count" class="card">
    <h2>{{ say(countObjections(count)) }}</h2>
    <p class="small">{{ say(T.objectionNote) }}</p>
    <a class="button" :href="`#/issues/list/${list}`">{{ say(T.object) }}</a>
  </section>
  <MoreRows :page="page">
    <template #default="{ rows }"><IssueCards :issues="rows" /></template>
  </MoreRows>
</template>
