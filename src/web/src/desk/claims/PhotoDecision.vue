<script setup lang="ts">
/** Approves or rejects a listed owner's photo with one key. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import type { Versioned } from '../client.ts';
import { useKeys } from '../keys.ts';
import { sendDecision, type Details } from './claims.ts';
import { PHOTO_REJECTIONS } from './decisions.ts';
import { findOutcomeOfApproval, type Outcome } from './queue.ts';
import { PHOTO_TEXTS } from './words.ts';

const { community, looked, isSeen } = defineProps<{
  community: string;
  looked: Versioned<Details>;
  isSeen: boolean;
}>();
const emit = defineEmits<{ decided: [outcome: Outcome]; stale: [] }>();

const earlierRejection = computed(() =>
  looked.value.enrolment?.stage === 'rejected'
    ? PHOTO_TEXTS.wasRejected(PHOTO_REJECTIONS.find(({ value }) => value === looked.value.claim.reason)?.name)
    : undefined,
);

const { sending, problem, key, send } = useForm();

/** Approves the photo, unless there is a reason to reject it. */
async function decide(reason?: string): Promise<void> {
  if (!isSeen || (reason && earlierRejection.value)) return;

  await send(async () => {
    if (!(await sendDecision(community, looked, reason ? { reason } : {}, key))) return emit('stale');
    emit('decided', reason ? 'rejected' : findOutcomeOfApproval(looked.value));
  });
}

const onPress =
  (reason?: string) =>
  ({ repeat }: KeyboardEvent): unknown =>
    repeat || decide(reason);
useKeys({
  enter: onPress(),
  ...Object.fromEntries(PHOTO_REJECTIONS.map((rejection) => [rejection.key, onPress(rejection.value)])),
});
</script>

<template>
  <footer>
    <FormProblem :problem="problem" />
    <p class="grow">
      <b>{{ t(looked.value.enrolment?.is_photo_enough ? PHOTO_TEXTS.thenVotes : PHOTO_TEXTS.thenLive) }}</b>
      <br />
      <small>{{ t(PHOTO_TEXTS.doNotDeliver) }}</small>
    </p>
    <span v-if="earlierRejection" class="tag warn">{{ t(earlierRejection) }}</span>
    <div v-else class="photo-rejections" role="group" :aria-label="t(PHOTO_TEXTS.reject)">
      <span class="soft" aria-hidden="true">{{ t(PHOTO_TEXTS.reject) }}</span>
      <button
        v-for="rejection in PHOTO_REJECTIONS"
        :key="rejection.value"
        type="button"
        class="button"
        :disabled="!isSeen || sending"
        :aria-keyshortcuts="rejection.key"
        @click="decide(rejection.value)"
      >
        {{ t(rejection.name) }}<kbd class="minor" aria-hidden="true">{{ rejection.key }}</kbd>
      </button>
    </div>
    <button
      type="button"
      class="button main"
      :disabled="!isSeen || sending"
      aria-keyshortcuts="Enter"
      @click="decide()"
    >
      <AppIcon :icon="Check" />{{ t(PHOTO_TEXTS.approve) }}<kbd class="minor" aria-hidden="true">Enter</kbd>
    </button>
  </footer>
</template>
