<script setup lang="ts">
/** Issues (议事厅): the staff read what owners have raised, assign it and reply. */
import { MessagesSquare } from 'lucide';
import { ref, shallowRef } from 'vue';
import type { Schema } from '../../base/query.ts';
import { describeIssueCounts } from '../../community/issues/issue.ts';
import { t } from '../../i18n/index.ts';
import { TEXTS as OBJECTION } from '../objections/words.ts';
import PageActions from '../parts/PageActions.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { usePlace } from '../work.ts';
import EnterDialog from './EnterDialog.vue';
import IssueQueue from './IssueQueue.vue';
import { TEXTS } from './words.ts';

defineProps<{ community: string }>();
const { community: communityWork } = usePlace();
const counts = shallowRef<Schema<'IssueFigures'>>();
const showsEnterDialog = ref(false);
/** Used as a `key`: incrementing it reloads the issues. */
const reloadCount = ref(0);
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <!-- A rehearsal has no public page, and so no issues. -->
  <PageActions v-if="!communityWork?.rehearsal_of">
    <button type="button" class="button" @click="showsEnterDialog = true">{{ t(TEXTS.enterForOwner) }}</button>
  </PageActions>
  <VerdictCard v-if="counts" :icon="MessagesSquare" :heading="t(describeIssueCounts(counts))" :note="t(TEXTS.intro)" />
  <section class="card">
    <IssueQueue :key="reloadCount" :community="community" @counted="counts = $event" />
  </section>
  <p class="hint">{{ t(OBJECTION.looks) }}</p>
  <EnterDialog
    v-if="showsEnterDialog"
    :community="community"
    @close="showsEnterDialog = false"
    @done="reloadCount += 1"
  />
</template>
