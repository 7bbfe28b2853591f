<script setup lang="ts">
/** A timeline of submissions to the office, its responses, and the remaining steps. */
import { X } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { isCounted } from '../timeline/progress.ts';
import DealingDialog from './DealingDialog.vue';
import FilesButton from './FilesButton.vue';
import { findLastStep } from './verdict.ts';
import { EVENTS, TEXTS, type OfficeEvent } from './words.ts';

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
  ...(awaitsSubmission.value ? [lastStep.value ? TEXTS.handInAgain : TEXTS.handIn] : []),
  ...(state === 'filed' ? [] : [lastStep.value?.event === 'accepted' ? TEXTS.tellOwners : TEXTS.acceptAndTell]),
]);
const isReturnedOrRefused = ({ event }: Schema<'DealingShown'>): boolean => event === 'returned' || event === 'refused';

interface Recording {
  readonly heading: Bilingual;
  readonly events: readonly OfficeEvent[];
}
const buttons = computed((): Recording[] => {
  if (!isCounted(state)) return [{ heading: TEXTS.recordAsked, events: ['asked'] }];
  const answer: Recording = { heading: TEXTS.recordAnswer, events: ['accepted', 'returned', 'asked', 'refused'] };
  if (state === 'filed' || lastStep.value?.event === 'accepted') return [answer];
  return [
    { heading: lastStep.value ? TEXTS.recordHandedInAgain : TEXTS.recordHandedIn, events: ['handed_in'] },
    answer,
  ];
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
    <h2>{{ t(TEXTS.office) }}</h2>
    <ol class="filing-trail">
      <li
        v-for="entry in filing.dealings"
        :key="entry.id"
        :class="entry === lastStep && isReturnedOrRefused(entry) ? 'now' : 'done'"
      >
        <p class="row">
          <b class="grow" :class="{ 'is-warn': isReturnedOrRefused(entry) }">{{ t(EVENTS[entry.event].name) }}</b>
          <small>{{ t(day(entry.at)) }}</small>
          <button
            v-if="mayEdit && (state !== 'filed' || entry.after_filing)"
            type="button"
            class="quiet"
            :aria-label="t(TEXTS.remove)"
            :title="t(TEXTS.remove)"
            @click="idToRemove = entry.id"
          >
            <AppIcon :icon="X" />
          </button>
        </p>
        <p v-if="entry.before_count && state !== 'filed'" class="note warn">{{ t(TEXTS.beforeCount) }}</p>
        <p v-if="entry.outdated" class="note warn">{{ t(TEXTS.beforeCorrection) }}</p>
        <p class="soft small" lang="zh-CN">{{ entry.office }}</p>
        <p v-if="entry.text" class="text" :class="{ 'note warn': isReturnedOrRefused(entry) }" lang="zh-CN">
          {{ entry.text }}
        </p>
      </li>
      <li v-for="step in remainingSteps" :key="step.en"><p class="soft">{{ t(step) }}</p></li>
    </ol>
    <div v-if="filing.answer_files > 0 || (mayEdit && lastStep)" class="row">
      <span class="grow small">{{ t(TEXTS.answer) }}</span>
      <FilesButton
        v-bind="path"
        folder="answer"
        :name="t(TEXTS.answer)"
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
      >
        {{ t(action.heading) }}
      </button>
    </footer>
    <Teleport v-if="recording || idToRemove" to="#content">
      <DealingDialog
        v-if="recording"
        v-bind="path"
        :heading="t(recording.heading)"
        :events="recording.events"
        :counted-at="countedAt"
        :known-office="filing.dealings[filing.dealings.length - 1]?.office ?? ''"
        @close="recording = undefined"
        @done="showRecorded"
      />
      <FormDialog
        v-else
        :heading="t(TEXTS.remove)"
        :warning="t(TEXTS.removeNote)"
        :submit="remove"
        @close="idToRemove = ''"
      />
    </Teleport>
  </section>
</template>
