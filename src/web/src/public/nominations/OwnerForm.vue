<script setup lang="ts">
/** The nomination form for an owner who has entered an SMS code. The slot ends the first step. */
import { fetchJson, Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import type { ClaimedIdentity } from '../../base/identity/identity.ts';
import type { Poll } from '../poll.ts';
import { isFinalRefusal } from '../steps/file-once.ts';
import { useHeldPhotos } from '../steps/held-photos.ts';
import { toSentForm, type SentForm } from '../steps/sent.ts';
import { useSteps } from '../steps/steps.ts';
import { newAnswers, toForm } from './answers.ts';
import { toOwnerDraft } from './draft.ts';
import { listSteps } from './form-steps.ts';
import NominationSteps from './NominationSteps.vue';
import { hasAnswers, loadOwn, toOwnRoute, updateForm, type Nomination } from './requests.ts';

const { poll, owner, pass } = defineProps<{
  poll: Poll;
  owner: ClaimedIdentity;
  pass: string;
  hasEarlierPhoto: boolean;
}>();
const emit = defineEmits<{ sent: [Nomination, SentForm]; expired: []; otherOwner: [] }>();
/** Whether the form was sent but no response came, so that it may have arrived. */
const isInDoubt = defineModel<boolean>('isInDoubt', { required: true });

const draft = toOwnerDraft(owner.name);
const answers = newAnswers();
const forgetAnswers = keepDraft(draft, answers);
const photos = useHeldPhotos(draft, 'portrait');

/** If an earlier attempt arrived after all, it is updated with any answers that have changed since. */
async function file(isRetry: boolean): Promise<Nomination> {
  const earlier = isRetry ? await loadOwn(poll, pass) : null;
  if (!earlier || ['awaits_consent', 'withdrawn'].includes(earlier.standing))
    return fetchJson(toOwnRoute(poll), { body: toForm(answers), headers: { 'Yepiao-Secret': pass } });

  return hasAnswers(earlier, answers) ? earlier : updateForm(earlier, pass, answers);
}

async function submit(): Promise<void> {
  const isRetry = isInDoubt.value;
  isInDoubt.value = true;

  try {
    const own = await file(isRetry);
    forgetAnswers();
    emit('sent', own, toSentForm(own.number, owner.name, photos.release(), true));
  } catch (reason) {
    if (isFinalRefusal(reason)) isInDoubt.value = isRetry;
    if (reason instanceof Refused && reason.code === 'owner_pass_ended') emit('expired');
    throw reason;
  }
}

const steps = useSteps(draft, listSteps(answers), submit);
</script>

<template>
  <NominationSteps
    :model-value="answers"
    :steps="steps"
    :nominee="owner"
    :community="poll.community"
    :photos="photos"
    :has-earlier-photo="hasEarlierPhoto"
    :change-nominee="() => emit('otherOwner')"
  >
    <slot />
  </NominationSteps>
</template>
