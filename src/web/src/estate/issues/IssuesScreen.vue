<script setup lang="ts">
/** The tab 议事, and what lies below it: the form (`new`, or `list/ID` for an objection) and one issue (its number). */
import IssueForm from './IssueForm.vue';
import IssueList from './IssueList.vue';
import OneIssue from './OneIssue.vue';

defineProps<{ estate: { id: string }; more: string }>();
</script>

<template>
  <IssueList v-if="more === ''" :community="estate.id" />
  <IssueForm v-else-if="more === 'new'" :community="estate.id" />
  <IssueForm v-else-if="more.startsWith('list/')" :community="estate.id" :list="more.slice('list/'.length)" />
  <OneIssue v-else :community="estate.id" :number="more" />
</template>
