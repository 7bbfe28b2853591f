<script setup lang="ts">
/** 议事厅: what owners raise, who sees to it, and the way to the answer. */
import { ref, shallowRef } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { countIssues } from '../../estate/issues/issue.ts';
import { T as OBJECTION } from '../objections/words.ts';
import PageActions from '../parts/PageActions.vue';
import { usePlace } from '../work.ts';
import EnterDialog from './EnterDialog.vue';
import IssueQueue from './IssueQueue.vue';
import { T } from './words.ts';

defineProps<{ community: string }>();
const { community: estate } = usePlace();
const count = shallowRef<Schema<'IssueFigures'>>();
const entering = ref(false);
/** Counts the lists shown: a new one is read from the service. */
const turn = ref(0);
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <!-- A rehearsal has no public page, and so no issues. -->
  <PageActions v-if="!estate?.rehearsal_of"><button type="button" class="button" @click="entering = true">{{ say(T.enter) }}</button></PageActions>
  <p class="soft">{{ say(T.intro) }}</p>
  <section class="card">
    <header v-if="count"><h2>{{ say(countIssues(count)) }}</h2></header>
    <IssueQueue :key="turn" :community="community" @counted="count = $event" />
  </section>
  <p class="hint">{{ say(OBJECTION.looks) }}</p>
  <EnterDialog v-if="entering" :community="community" @close="entering = false" @done="entering = false; turn += 1" />
</template>
