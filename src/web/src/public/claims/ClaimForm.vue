<script setup lang="ts">
/** The owner registration form. It needs no SMS code, because the applicant may have no number on the roll. */
import { reactive, ref } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import FlatField from '../../base/identity/FlatField.vue';
import { findFlatError, loadIdentity } from '../../base/identity/identity.ts';
import { useSession } from '../../base/identity/session.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import TextField from '../../base/parts/TextField.vue';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import type { Kept } from '../parts/kept.ts';
import { saveReceipt } from '../parts/receipts.ts';
import { cleanPhone, fileClaim } from './claims.ts';
import { BASES, W as TEXTS } from './words.ts';

const { community, isCorrection } = defineProps<{
  community: string;
  /** Whether a signed-in owner is reporting an error in the roll. */
  isCorrection: boolean;
}>();
const emit = defineEmits<{ made: [Kept] }>();

const known = loadIdentity(community);
const unit = ref(known.unit);
const name = ref(known.name);
const phone = ref('');
const basis = ref('');
const note = ref('');
const clearDraft = keepDraft(isCorrection ? 'correction' : 'claim', reactive({ unit, name, phone, basis, note }));

const session = useSession(community);
void session.findOwner().then((owner) => {
  if (owner && !name.value && !unit.value.room) {
    unit.value = { ...owner.unit };
    name.value = owner.name;
  }
});

const bases = (): { value: string; name: string }[] =>
  Object.entries(BASES).map(([value, words]) => ({ value, name: t(words) }));
const { sending, problem, wrong, key, send } = useForm();

const submit = (): Promise<void> =>
  send(async () => {
    const body = {
      unit: unit.value,
      name: name.value.trim(),
      phone: cleanPhone(phone.value),
      basis: basis.value,
      ...(note.value.trim() && { note: note.value.trim() }),
    };
    const receipt = await fileClaim(community, body, key, isCorrection || session.owner?.name === body.name);

    if (!hasSms()) saveReceipt(community, receipt);
    clearDraft();
    emit('made', receipt);
  });
</script>

<template>
  <form class="task" @submit.prevent="submit">
    <TextField
      v-if="isCorrection"
      v-model="note"
      :label="t(TEXTS.correctNote)"
      :hint="t(TEXTS.noteHint)"
      :lines="3"
      :most="500"
      :wrong="wrong['note'] ?? ''"
    />
    <FlatField v-model="unit" :community="community" :wrong="findFlatError(wrong)" />
    <TextField
      v-model="name"
      :label="t(TEXTS.name)"
      :hint="t(TEXTS.nameHint)"
      :most="60"
      autocomplete="name"
      :wrong="wrong['name'] ?? ''"
    />
    <TextField
      v-model="phone"
      :label="t(TEXTS.phone)"
      :hint="t(hasSms() ? TEXTS.phoneHint : TEXTS.phoneHintWithoutSms)"
      :most="20"
      type="tel"
      inputmode="tel"
      autocomplete="tel"
      :wrong="wrong['phone'] ?? ''"
    />
    <ChoiceField v-model="basis" :label="t(TEXTS.basis)" :choices="bases()" :wrong="wrong['basis'] ?? ''" />
    <TextField
      v-if="!isCorrection"
      v-model="note"
      :label="t(TEXTS.note)"
      :hint="t(TEXTS.noteHint)"
      :lines="3"
      :most="500"
      optional
      :wrong="wrong['note'] ?? ''"
    />
    <PrivacyNote />
    <FormProblem :problem="problem" />
    <div class="foot">
      <button type="submit" class="button main" :disabled="sending">
        {{ t(sending ? TEXTS.sending : TEXTS.send) }}
      </button>
    </div>
  </form>
</template>
