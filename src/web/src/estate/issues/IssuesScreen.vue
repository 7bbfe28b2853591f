<script setup lang="ts">
/** The issues tab (议事). `subpath` selects the view: empty for the list, `new` or `list/ID` (an objection) for the form, or an issue's number. */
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
