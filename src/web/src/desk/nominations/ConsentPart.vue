<script setup lang="ts">
/** Explains how a recommended nominee can give consent, and lets staff enter the form that the nominee signed. */
import { ref } from 'vue';
import { Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import type { Schema } from '../../base/query.ts';
import { hasSms } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useDraft } from '../draft.ts';
import { tell } from '../told.ts';
import ChangeProblem from './ChangeProblem.vue';
import FormPart from './FormPart.vue';
import { validatePaperForm, newForm, toSignedForm } from './paper.ts';
import { sendIdentity, type NominationPath } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version, nominee, canEdit } = defineProps<{
  path: NominationPath;
  version: string;
  nominee: Schema<'Nominee'>;
  /** Whether the user can edit the nomination at this stage. */
  canEdit: boolean;
}>();
const emit = defineEmits<{ done: [] }>();
const { fields, clear } = useDraft(`consent/${path.nomination}`, newForm(nominee.form));
const { sending, problem, wrong, send } = useForm('form/');
const isFormOpen = ref(false);

const save = (): Promise<void> =>
  send(async () => {
    const problems = validatePaperForm(fields, true);
    if (problems.length > 0) throw new Refused('fields', t(TEXTS.fix), 422, 0, '', problems);

    await sendIdentity(path, version, toSignedForm(fields));
    clear();

    tell(bilingual(`${nominee.form.name}：${TEXTS.consented.zh}`, `${nominee.form.name}: ${TEXTS.consented.en}`));
    emit('done');
  });
</script>

<template>
  <section class="card">
    <p>{{ t(hasSms() ? TEXTS.consentHow : TEXTS.consentOnlyOnPaper) }}</p>
    <button v-if="canEdit && !isFormOpen" type="button" class="button main" @click="isFormOpen = true">
      {{ t(TEXTS.consentPaper) }}
    </button>
    <form v-else-if="canEdit" novalidate @submit.prevent="save">
      <FormPart :model-value="fields" :wrong="wrong" signed />
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
      <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.consentSave) }}</button>
    </form>
  </section>
</template>
