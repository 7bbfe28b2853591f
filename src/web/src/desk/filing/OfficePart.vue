<script setup lang="ts">
/** What was handed to the office, what it answered, and what is still to come. */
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
  acts: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const path = { community, poll };
const last = computed(() => findLastStep(filing.dealings));
const awaitsPapers = computed(
  () => state !== 'filed' && last.value?.event !== 'handed_in' && last.value?.event !== 'accepted',
);
const toCome = computed(() => [
  ...(awaitsPapers.value ? [last.value ? T.handInAgain : T.handIn] : []),
  ...(state === 'filed' ? [] : [last.value?.event === 'accepted' ? T.tellOwners : T.acceptAndTell]),
]);
const isSetback = ({ event }: Schema<'DealingShown'>): boolean => event === 'returned' || event === 'refused';

interface Recording {
  readonly heading: Said;
  readonly events: readonly OfficeEvent[];
}
const buttons = computed((): Recording[] => {
  if (!isCounted(state)) return [{ heading: T.recordAsked, events: ['asked'] }];
  const answer: Recording = { heading: T.recordAnswer, events: ['accepted', 'returned', 'asked', 'refused'] };
  if (state === 'filed' || last.value?.event === 'accepted') return [answer];
  return [{ heading: last.value ? T.recordHandedInAgain : T.recordHandedIn, events: ['handed_in'] }, answer];
});
const recording = shallowRef<Recording>();
function showRecorded(): void {
  recording.value = undefined;
  emit('changed');
}

const removing = ref('');
async function remove(): Promise<void> {
  await api.DELETE('/api/v1/communities/{community}/polls/{poll}/filing/dealings/{dealing}', {
    params: { path: { ...path, dealing: removing.value } },
  });
  removing.value = '';
  emit('changed');
}
</script>

<template>
  <section class="card filing-office">
    <h2>{{ say(T.office) }}</h2>
    <ol class="filing-trail">
      <li v-for="own in filing.dealings" :key="own.id" :class="own === last && isSetback(own) ? 'now' : 'done'">
        <p class="row">
          <b class="grow" :class="{ 'is-warn': isSetback(own) }">{{ say(EVENTS[own.event].name) }}</b>
          <small>{{ say(day(own.at)) }}</small>
          <button
            v-if="acts && state !== 'filed'"
            type="button"
            class="quiet"
            :aria-label="say(T.remove)"
            :title="say(T.remove)"
            @click="removing = own.id"
            ><AppIcon :icon="X" /></button
          >
        </p>
        <p v-if="own.before_count && state !== 'filed'" class="note warn">{{ say(T.beforeCount) }}</p>
        <p class="soft small" lang="zh-CN">{{ own.office }}</p>
        <p v-if="own.text" class="text" :class="{ 'note warn': isSetback(own) }" lang="zh-CN">{{ own.text }}</p>
      </li>
      <li v-for="step in toCome" :key="step.en"><p class="soft">{{ say(step) }}</p></li>
    </ol>
    <div v-if="filing.answer_files > 0 || (acts && last)" class="row">
      <span class="grow small">{{ say(T.answer) }}</span>
      <FilesButton
        v-bind="path"
        folder="answer"
        :name="say(T.answer)"
        :files="filing.answer_files"
        :may-add="acts"
        @changed="$emit('changed')"
      />
    </div>
    <footer v-if="acts">
      <button v-for="own in buttons" :key="own.heading.en" type="button" class="button" @click="recording = own">{{
        say(own.heading)
      }}</button>
    </footer>
    <Teleport v-if="recording || removing" to="#content">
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
        @close="removing = ''"
      />
    </Teleport>
  </section>
</template>
