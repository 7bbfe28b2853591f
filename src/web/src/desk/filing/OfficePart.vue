<script setup lang="ts">
/** A timeline of submissions to the office, its responses, and the remaining steps. */
import { X } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import type { Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import { isCounted } from '../road/progress.ts';
import ReasonDialog from '../roll/ReasonDialog.vue';
import DealingDialog from './DealingDialog.vue';
import FilesButton from './FilesButton.vue';
import { findLastStep } from './verdict.ts';
import { EVENTS, T, type OfficeEvent } from './words.ts';

const { community, poll, state, filing } = defineProps<{
  community: string;
  poll: string;
  state: string;
  countedAt: string | undefined;
  filing: Schema<'Filing'>;
  mayEdit: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll };

const lastStep = computed(() => findLastStep(filing.dealings));
const awaitsSubmission = computed(
  () => state !== 'filed' && lastStep.value?.event !== 'handed_in' && lastStep.value?.event !== 'accepted',
);
const remainingSteps = computed(() => [
  ...(awaitsSubmission.value ? [lastStep.value ? T.handInAgain : T.handIn] : []),
  ...(state === 'filed' ? [] : [lastStep.value?.event === 'accepted' ? T.tellOwners : T.acceptAndTell]),
]);
const isReturnedOrRefused = ({ event }: Schema<'DealingShown'>): boolean => event === 'returned' || event === 'refused';

interface Recording {
  readonly heading: Said;
  readonly events: readonly OfficeEvent[];
}
const buttons = computed((): Recording[] => {
  if (!isCounted(state)) return [{ heading: T.recordAsked, events: ['asked'] }];
  const answer: Recording = { heading: T.recordAnswer, events: ['accepted', 'returned', 'asked', 'refused'] };
  if (state === 'filed' || lastStep.value?.event === 'accepted') return [answer];
  return [{ heading: lastStep.value ? T.recordHandedInAgain : T.recordHandedIn, events: ['handed_in'] }, answer];
});

const recording = shallowRef<Recording>();
function showRecorded(): void {
  recording.value = undefined;
  emit('changed');
}

const idToRemove = ref('');
async function remove(): Promise<void> {
  await api.DELETE('/api/v1/communities/{community}/polls/{poll}/filing/dealings/{dealing}', {
    params: { path: { ...path, dealing: idToRemove.value } },
  });
  idToRemove.value = '';
  emit('changed');
}
</script>

<template>
  <section class="card filing-office">
    <h2>{{ say(T.office) }}</h2>
    <ol class="filing-trail">
      <li
        v-for="entry in filing.dealings"
        :key="entry.id"
        :class="entry === lastStep && isReturnedOrRefused(entry) ? 'now' : 'done'"
      >
        <p class="row">
          <b class="grow" :class="{ 'is-warn': isReturnedOrRefused(entry) }">{{ say(EVENTS[entry.event].name) }}</b>
          <small>{{ say(day(entry.at)) }}</small>
          <button
            v-if="mayEdit && state !== 'filed'"
            type="button"
            class="quiet"
            :aria-label="say(T.remove)"
            :title="say(T.remove)"
            @click="idToRemove = entry.id"
            ><AppIcon :icon="X" /></button
          >
        </p>
        <p v-if="entry.before_count && state !== 'filed'" class="note warn">{{ say(T.beforeCount) }}</p>
        <p class="soft small" lang="zh-CN">{{ entry.office }}</p>
        <p v-if="entry.text" class="text" :class="{ 'note warn': isReturnedOrRefused(entry) }" lang="zh-CN">{{
          entry.text
        }}</p>
      </li>
      <li v-for="step in remainingSteps" :key="step.en"><p class="soft">{{ say(step) }}</p></li>
    </ol>
    <div v-if="filing.answer_files > 0 || (mayEdit && lastStep)" class="row">
      <span class="grow small">{{ say(T.answer) }}</span>
      <FilesButton
        v-bind="path"
        folder="answer"
        :name="say(T.answer)"
        :files="filing.answer_files"
        :may-add="mayEdit"
        @changed="$emit('changed')"
      />
    </div>
    <footer v-if="mayEdit">
      <button
        v-for="action in buttons"
        :key="action.heading.en"
        type="button"
        class="button"
        @click="recording = action"
        >{{
          say(action.heading)
        }}</button
      >
    </footer>
    <Teleport v-if="recording || idToRemove" to="#content">
      <DealingDialog
        v-if="recording"
        v-bind="path"
        :heading="say(recording.heading)"
        :events="recording.events"
        :counted-at="countedAt"
        :known-office="filing.dealings[filing.dealings.length - 1]?.office ?? ''"
        @close="recording = undefined"
        @done="showRecorded"
      />
      <ReasonDialog
        v-else
        :heading="T.remove"
        :note="T.removeNote"
        :reasons="[{ value: 'mistake', name: T.remove }]"
        :name="T.remove"
        :act="remove"
        @close="idToRemove = ''"
      />
    </Teleport>
  </section>
</template>
