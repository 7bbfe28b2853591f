<script setup lang="ts">
/** Edits a submitted nomination. It opens at the preview, because the consent and the pledge must be given again. */
import { computed, reactive } from 'vue';
import { Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { toAddress } from '../../base/identity/identity.ts';
import { t } from '../../i18n/index.ts';
import type { Poll } from '../poll.ts';
import { takesNominations } from '../states.ts';
import { useHeldPhotos } from '../steps/held-photos.ts';
import { toSenderStep } from '../steps/sender.ts';
import { toSentForm, type SentForm } from '../steps/sent.ts';
import { useSteps } from '../steps/steps.ts';
import { newAnswers } from './answers.ts';
import { listSteps, type StepName } from './form-steps.ts';
import { TEXTS } from './form-words.ts';
import NominationSteps from './NominationSteps.vue';
import { correctForm, toUncheckedForm, updateForm, type Nomination } from './requests.ts';

const { poll, own, secret, reload } = defineProps<{
  poll: Poll;
  own: Nomination;
  secret: string;
  reload: () => Promise<void>;
}>();
const emit = defineEmits<{ close: []; saved: [SentForm]; stale: [] }>();

const draft = `nomination.edit.${own.number}`;
const answers = newAnswers(own.form);
const forgetAnswers = keepDraft(draft, answers);
const photos = useHeldPhotos(draft, 'portrait');
const isPublished = computed<boolean>(() => poll.state === 'candidates_published' && own.standing === 'accepted');

/** If this changes while the form is open, the server refuses to save it. */
const canCorrectSender = own.is_unchecked_form && takesNominations(poll);
const sender = reactive({ name: own.form?.name ?? '', unit: toAddress(own.form?.address), phone: own.phone ?? '' });
const forgetSender = canCorrectSender ? keepDraft(`${draft}.sender`, sender) : undefined;

function forgetDrafts(): void {
  forgetAnswers();
  forgetSender?.();
}

const save = (): Promise<Nomination> =>
  canCorrectSender ? correctForm(own, secret, toUncheckedForm(sender, answers)) : updateForm(own, secret, answers);

async function submit(): Promise<void> {
  try {
    // After an error, the version may be stale or the token may have expired.
    await save().finally(reload);
  } catch (reason) {
    // The nominee must see what staff have decided before undoing it. The draft is kept.
    if (reason instanceof Refused && reason.code === 'stale') return emit('stale');
    throw reason;
  }

  forgetDrafts();
  emit('saved', { ...toSentForm(own.number, sender.name, photos.release(), false), showsReceipt: false });
}

const steps = useSteps<StepName>(
  draft,
  canCorrectSender ? [toSenderStep(sender), ...listSteps(answers)] : listSteps(answers),
  submit,
  'preview',
);

function discard(): void {
  for (const { id } of photos.list) photos.remove(id);
  photos.release();
  forgetDrafts();
  steps.finish();
  emit('close');
}
</script>

<template>
  <NominationSteps
    :model-value="answers"
    :steps="steps"
    :nominee="sender"
    :sender="canCorrectSender ? sender : undefined"
    :community="poll.community"
    :photos="photos"
    :has-earlier-photo="Boolean(own.form?.photo)"
    :action="TEXTS.saveChanges"
    :change-nominee="canCorrectSender ? () => steps.edit('sender') : undefined"
    :leave="discard"
  >
    <template #check>
      <p class="panel" :class="{ warn: isPublished }">
        {{ t(isPublished ? TEXTS.publishesAgain : TEXTS.reviewsAgain) }}
      </p>
    </template>
    <template #every>
      <p class="centre"><button type="button" class="quiet" @click="discard">{{ t(TEXTS.discardChanges) }}</button></p>
    </template>
  </NominationSteps>
</template>
