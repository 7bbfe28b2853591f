<script setup lang="ts">
/** The objections to a consultation. They are shown separately from its result. */
import { ref, shallowRef } from 'vue';
import type { Schema } from '../../base/query.ts';
import { describeObjectionCounts } from '../../community/issues/issue.ts';
import { TEXTS as PUBLIC } from '../../community/issues/words.ts';
import { t } from '../../i18n/index.ts';
import { TEXTS as OBJECTION } from '../objections/words.ts';
import { mayOpen } from '../screens.ts';
import { usePlace } from '../work.ts';
import EnterDialog from './EnterDialog.vue';
import IssueQueue from './IssueQueue.vue';

defineProps<{ community: string; list: string }>();
const { community: communityWork, roles } = usePlace();
const counts = shallowRef<Schema<'IssueFigures'>>();
const showsEnterDialog = ref(false);
/** Used as a `key`: incrementing it reloads the objections. */
const reloadCount = ref(0);
</script>

<template>
  <section v-if="mayOpen('issues', roles)" class="card">
    <header v-if="counts">
      <h2>{{ t(describeObjectionCounts(counts)) }}</h2>
      <p>{{ t(PUBLIC.objectionNote) }}</p>
    </header>
    <IssueQueue :key="reloadCount" :community="community" :list="list" @counted="counts = $event" />
    <button v-if="!communityWork?.rehearsal_of" type="button" class="small-button" @click="showsEnterDialog = true">
      {{ t(OBJECTION.enter) }}
    </button>
    <EnterDialog
      v-if="showsEnterDialog"
      :community="community"
      :list="list"
      @close="showsEnterDialog = false"
      @done="reloadCount += 1"
    />
  </section>
</template>
