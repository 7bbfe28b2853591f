<script setup lang="ts">
/**
 * The issues tab (议事). `subpath` selects the view:
 * - An empty subpath shows all issues.
 * - `new` shows the form for a new issue.
 * - `list/ID` shows the form for an objection to the survey or signed vote with that ID.
 * - A number shows the issue with that number.
 */
import IssueForm from './IssueForm.vue';
import IssueList from './IssueList.vue';
import IssueView from './IssueView.vue';

defineProps<{ estate: { id: string }; subpath: string }>();
</script>

<template>
  <IssueList v-if="subpath === ''" :community="estate.id" />
  <IssueForm v-else-if="subpath === 'new'" :community="estate.id" />
  <IssueForm v-else-if="subpath.startsWith('list/')" :community="estate.id" :list="subpath.slice('list/'.length)" />
  <IssueView v-else :community="estate.id" :number="subpath" />
</template>
