<script setup lang="ts">
/**
 * The nomination form for someone without an SMS code. The reviewers check who they are later. The slot ends the first
 * step.
 */
import { reactive } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { loadIdentity } from '../../base/identity/identity.ts';
import type { Schema } from '../../base/query.ts';
import { withSecret, type Kept } from '../parts/kept.ts';
import { saveReceipt } from '../parts/receipts.ts';
import type { Poll } from '../poll.ts';
import { useFileOnce } from '../steps/file-once.ts';
import { useHeldPhotos } from '../steps/held-photos.ts';
import { toSenderStep } from '../steps/sender.ts';
import { toSentForm, type SentForm } from '../steps/sent.ts';
import { useSteps } from '../steps/steps.ts';
import { newAnswers } from './answers.ts';
import { listSteps, type StepName } from './form-steps.ts';
import NominationSteps from './NominationSteps.vue';
import { toUncheckedForm } from './requests.ts';

const { poll } = defineProps<{ poll: Poll }>();
const emit = defineEmits<{ sent: [Kept, SentForm] }>();

const DRAFT = 'nomination.unchecked';

const fields = reactive({ ...loadIdentity(poll.community), phone: '', answers: newAnswers() });
const forgetFields = keepDraft(DRAFT, fields);
const photos = useHeldPhotos(DRAFT, 'portrait');

const fileOnce = useFileOnce<Schema<'NewUncheckedForm'>>(DRAFT, {
  file: (body, headers) => fetchJson(`polls/${encodeURIComponent(poll.id)}/nominations/forms`, { body, headers }),
  withdraw: (kept) =>
    fetchJson(`nominations/${encodeURIComponent(kept.number)}/withdraw`, { method: 'POST', headers: withSecret(kept) }),
});

async function submit(): Promise<void> {
  const form = toUncheckedForm(fields, fields.answers);
  const kept = await fileOnce(form);

  saveReceipt(poll.id, kept);
  forgetFields();
  emit('sent', kept, toSentForm(kept.number, form.name, photos.release(), false));
}

const steps = useSteps<StepName>(DRAFT, [toSenderStep(fields), ...listSteps(fields.answers)], submit);
</script>

<template>
  <NominationSteps
    v-model="fields.answers"
    :steps="steps"
    :nominee="fields"
    :sender="fields"
    :community="poll.community"
    :photos="photos"
    :change-nominee="() => steps.edit('sender')"
  >
    <slot />
  </NominationSteps>
</template>
