<script setup lang="ts">
/**
 * The form that corrects the roll. It needs no SMS code, because the applicant may have no number on the roll. The slot
 * ends the first step.
 */
import { Plus } from 'lucide';
import { computed, reactive, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { room } from '../../base/figures.ts';
import { loadIdentity } from '../../base/identity/identity.ts';
import { useSession } from '../../base/identity/session.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { withSecret, type Kept } from '../parts/kept.ts';
import AnswerRow from '../steps/AnswerRow.vue';
import { useFileOnce } from '../steps/file-once.ts';
import { useHeldPhotos } from '../steps/held-photos.ts';
import { toSenderStep } from '../steps/sender.ts';
import SenderFields from '../steps/SenderFields.vue';
import { toSentForm, type SentForm } from '../steps/sent.ts';
import StepForm from '../steps/StepForm.vue';
import { useSteps, type Step } from '../steps/steps.ts';
import { STEP_TEXTS } from '../steps/words.ts';
import { fileClaim, isMainlandMobile, toClaimRoute } from './claims.ts';
import DocumentsStep from './DocumentsStep.vue';
import { CLAIM_DRAFT, type Basis, type ClaimFields } from './draft.ts';
import { countPhotos, INHERITANCE_INTRO, PROOFS, TEXTS } from './form-words.ts';

type StepName = 'correction' | 'sender' | 'basis' | 'photos' | 'check';

const { community, isCorrection } = defineProps<{
  community: string;
  /** Whether a signed-in owner is reporting an error in the roll. */
  isCorrection: boolean;
}>();
const emit = defineEmits<{ sent: [Kept, SentForm] }>();

const draft = isCorrection ? 'correction' : CLAIM_DRAFT;
const fields = reactive<ClaimFields>({ ...loadIdentity(community), phone: '', basis: '', note: '' });
const forgetFields = keepDraft(draft, fields);
const photos = useHeldPhotos(draft, 'documents');
const isNoteOpen = ref(fields.note !== '');

const session = useSession(community);
void session.findOwner().then((owner) => {
  if (owner && !fields.name && !fields.unit.room) Object.assign(fields, { unit: { ...owner.unit }, name: owner.name });
});

const fileOnce = useFileOnce<Schema<'NewClaim'>>(draft, {
  file: (body, headers) => fileClaim(community, body, () => headers, isCorrection || session.owner?.name === body.name),
  withdraw: (kept) => fetchJson(toClaimRoute(kept), { method: 'DELETE', headers: withSecret(kept) }),
});

async function submit(): Promise<void> {
  const name = fields.name.trim();
  const phone = fields.phone.trim();
  const note = fields.note.trim();
  const kept = await fileOnce({ unit: fields.unit, name, phone, basis: fields.basis, ...(note && { note }) });

  const getsSms = hasSms() && isMainlandMobile(phone);
  forgetFields();
  emit('sent', kept, toSentForm(kept.number, name, photos.release(), getsSms));
}

const correctionStep: Step<StepName> = {
  name: 'correction',
  fields: ['note'],
  validate: () => ({ note: !fields.note.trim() && TEXTS.correctionMissing }),
};
const commonSteps: [Step<StepName>, ...Step<StepName>[]] = [
  toSenderStep(fields),
  { name: 'basis', fields: ['basis'], validate: () => ({ basis: !fields.basis && STEP_TEXTS.choose }) },
  { name: 'photos', fields: [] },
  { name: 'check', fields: ['note'] },
];
const steps = useSteps(draft, isCorrection ? [correctionStep, ...commonSteps] : commonSteps, submit);

const proof = computed(() => PROOFS[fields.basis || 'certificate']);
const bases = computed(() =>
  Object.entries(PROOFS).map(([value, { name }]) => ({ value: value as Basis, name: t(name) })),
);
const frame = computed<{ heading: Bilingual; intro?: Bilingual | undefined; action?: Bilingual | undefined }>(
  () =>
    ({
      correction: { heading: TEXTS.whatIsWrong },
      sender: { heading: STEP_TEXTS.whichFlat, intro: isCorrection ? undefined : TEXTS.intro },
      basis: { heading: TEXTS.whichBasis },
      photos: {
        heading: proof.value.heading,
        intro: fields.basis === 'inheritance' ? INHERITANCE_INTRO : TEXTS.photoIntro,
        action: photos.list.length > 0 ? undefined : STEP_TEXTS.withoutPhoto,
      },
      check: { heading: STEP_TEXTS.check, action: TEXTS.submit },
    })[steps.current],
);
</script>

<template>
  <StepForm :steps="steps" :title="TEXTS.title" :is-busy="photos.isBusy" v-bind="frame">
    <TextField
      v-if="steps.current === 'correction'"
      v-model="fields.note"
      :label="t(TEXTS.correction)"
      :hint="t(TEXTS.noteHint)"
      :lines="3"
      :most="500"
      :wrong="steps.wrong['note']"
    />
    <SenderFields
      v-else-if="steps.current === 'sender'"
      :model-value="fields"
      :community="community"
      :wrong="steps.wrong"
      :name-remark="TEXTS.nameRemark"
      :phone-remark="TEXTS.phoneRemark"
    />
    <ChoiceField
      v-else-if="steps.current === 'basis'"
      v-model="fields.basis"
      class="only-question"
      :label="t(TEXTS.basis)"
      :choices="bases"
      :wrong="steps.wrong['basis']"
    />
    <DocumentsStep v-else-if="steps.current === 'photos'" :photos="photos" />
    <template v-else>
      <ul class="answer-rows">
        <AnswerRow v-if="isCorrection" :label="TEXTS.correction" @edit="steps.edit('correction')">
          {{ fields.note }}
        </AnswerRow>
        <AnswerRow :label="STEP_TEXTS.flat" @edit="steps.edit('sender')">{{ t(room(fields.unit)) }}</AnswerRow>
        <AnswerRow :label="STEP_TEXTS.name" @edit="steps.edit('sender')">{{ fields.name }}</AnswerRow>
        <AnswerRow :label="STEP_TEXTS.phone" @edit="steps.edit('sender')">
          {{ fields.phone.trim() || t(STEP_TEXTS.notGiven) }}
        </AnswerRow>
        <AnswerRow :label="TEXTS.basis" @edit="steps.edit('basis')">{{ t(proof.name) }}</AnswerRow>
        <AnswerRow :label="TEXTS.photos" :photo="photos.list[0]?.url" @edit="steps.edit('photos')">
          {{ t(photos.list.length > 0 ? countPhotos(photos.list.length) : STEP_TEXTS.noPhoto) }}
        </AnswerRow>
      </ul>
      <FoldPart
        v-if="!isCorrection"
        :title="t(TEXTS.note)"
        :hint="t(TEXTS.optional)"
        :icon="Plus"
        :open="isNoteOpen || 'note' in steps.wrong"
        @toggle="isNoteOpen = ($event.target as HTMLDetailsElement).open"
      >
        <TextField
          v-model="fields.note"
          :label="t(TEXTS.noteHint)"
          :lines="3"
          :most="500"
          optional
          :wrong="steps.wrong['note']"
        />
      </FoldPart>
    </template>
    <slot v-if="steps.position === 1" />
  </StepForm>
</template>
