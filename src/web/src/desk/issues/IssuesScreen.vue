<script setup lang="ts">
/** Issues (议事厅): the staff read what owners have raised, assign it and reply. */
import { MessagesSquare } from 'lucide';
import { ref, shallowRef } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { describeIssueCounts } from '../../estate/issues/issue.ts';
import { T as OBJECTION } from '../objections/words.ts';
import PageActions from '../parts/PageActions.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { usePlace } from '../work.ts';
import EnterDialog from './EnterDialog.vue';
import IssueQueue from './IssueQueue.vue';
import { T } from './words.ts';

defineProps<{ community: string }>();
const { community: estate } = usePlace();
const counts = shallowRef<Schema<'IssueFigures'>>();
const showsEnterDialog = ref(false);
/** Used as a `key`: incrementing it reloads the issues. */
const reloadCount = ref(0);
</script>

<template>
  <h1 class="unseen">{{ say(T.heading) }}</h1>
  <!-- A rehearsal has no public page, and so no issues. -->
  <PageActions v-if="!estate?.rehearsal_of"
    ><button type="button" class="button" @click="showsEnterDialog = true">{{
      say(T.enterForOwner)
    }}</button></PageActions
  >
  <VerdictCard v-if="counts" :icon="MessagesSquare" :heading="say(describeIssueCounts(counts))" :note="say(T.intro)" />
  <section class="card">
    <IssueQueue :key="reloadCount" :community="community" @counted="counts = $event" />
  </section>
  <p class="hint">{{ say(OBJECTION.looks) }}</p>
  <EnterDialog
    v-if="showsEnterDialog"
    :community="community"
    @close="showsEnterDialog = false"
    @done="
      showsEnterDialog = false;
      reloadCount += 1;
    "
  />
</template>
