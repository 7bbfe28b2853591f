<script setup lang="ts">
/** A button that advances a poll to its next stage after confirmation. */
import { computed, onMounted, ref } from 'vue';
import { useRouter } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { describeModels } from '../items/models.ts';
import { openDueNotices } from '../notices/open-due.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { usePlace } from '../work.ts';
import { canCountLapsed } from './lapse.ts';
import type { Progress } from './progress.ts';
import { proposeVotingFromToday, STEP_ICONS, STEP_NOTICES } from './steps.ts';
import StepDialog from './StepDialog.vue';
import { findStepWords, TEXTS } from './words.ts';

const { progress, opensAtOnce } = defineProps<{
  progress: Progress;
  main?: boolean;
  opensAtOnce?: boolean;
  /** Overrides the step's name as the button label. */
  label?: Bilingual | undefined;
}>();
const emit = defineEmits<{ done: [] }>();
const next = computed(() => progress.timeline.next);
const { community: communityWork, taskList } = usePlace();
const hasEnded = computed(() => canCountLapsed(taskList.value?.tasks ?? [], progress.poll.id));
const words = computed(() => next.value && findStepWords(next.value, hasEnded.value));
const name = computed(() => words.value?.name ?? TEXTS.next);
const icon = computed(() => STEP_ICONS[next.value?.action ?? '']);
const isOpen = ref(false);
const router = useRouter();

/**
 * The service cannot check the preparatory group's deadline without its formation date. In that case, show a reminder
 * instead of saying that all checks passed.
 */
const reminder = computed(() => {
  const isUnchecked = progress.poll.convener === 'preparatory_group' && communityWork.value?.group_until === undefined;
  const models = describeModels(progress.poll.items);
  if (!isUnchecked) return models;

  const { zh, en } = TEXTS.groupLimitUnchecked;
  return models ? { zh: models.zh + zh, en: `${models.en} ${en}` } : { zh, en };
});

/** The plan may expect the announcement on a later day, but the dialog makes it today. */
const votingFromToday = ref<Schema<'ProposedVoting'>>();

async function open(): Promise<void> {
  if (next.value?.action === 'announce') {
    // If this fails, the dialog offers the planned dates, which are valid too.
    const { community, id: poll } = progress.poll;
    votingFromToday.value = await proposeVotingFromToday(community, poll).catch(() => undefined);
  }
  isOpen.value = true;
}

onMounted(() => {
  if (next.value && (opensAtOnce || router.currentRoute.value.query['confirm'] === next.value.action)) void open();
});

function finish(): void {
  const action = next.value?.action ?? '';
  const message = action === 'announce' ? TEXTS.announced : labelled(TEXTS.done, name.value);
  isOpen.value = false;

  const { community, id: poll } = progress.poll;
  const notice = STEP_NOTICES[action];
  if (notice) void openDueNotices(router, { community, poll }, notice, message);
  else tell(message);
  emit('done');
}
</script>

<template>
  <button type="button" class="button" :class="{ main }" @click="open">
    <AppIcon v-if="icon" :icon="icon" />{{ t(label ?? name) }}
  </button>
  <!-- Teleported so that the dialog does not inherit styles from the card or page header. -->
  <Teleport v-if="isOpen && next" to="#content">
    <!-- The key resets the dialog when the step changes, which discards outdated dates and reasons. -->
    <StepDialog
      :key="JSON.stringify(next)"
      :progress="progress"
      :next="next"
      :words="words"
      :voting="votingFromToday ?? progress.timeline.proposed_voting"
      :reminder="next.action === 'announce' ? reminder : undefined"
      @close="isOpen = false"
      @done="finish"
    />
  </Teleport>
</template>
