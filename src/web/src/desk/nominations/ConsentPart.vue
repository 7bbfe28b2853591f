<script setup lang="ts">
/** Explains how a recommended nominee can give consent, and lets staff enter the form that the nominee signed. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { hasSms } from '../../base/service.ts';
import { useDraft } from '../draft.ts';
import { tell } from '../told.ts';
import { loadWork } from '../work.ts';
import ChangeProblem from './ChangeProblem.vue';
import FormPart from './FormPart.vue';
import { validatePaperForm, newForm, toForm } from './paper.ts';
import { sendIdentity, type NominationPath } from './requests.ts';
import { T } from './words.ts';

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
    if (problems.length > 0) throw new Refused('fields', say(T.fix), 422, 0, '', problems);

    await sendIdentity(path, version, toForm(fields, true));
    clear();

    tell(said(`${nominee.form.name}：${T.consented.zh}`, `${nominee.form.name}: ${T.consented.en}`));
    emit('done');
    await loadWork();
  });
</script>

<template>
  <section class="card">
    <h2>{{ say(T.consent) }}</h2>
    <p>{{ say(hasSms() ? T.consentHow : T.consentOnlyOnPaper) }}</p>
    <button v-if="canEdit && !isFormOpen" type="button" class="button main" @click="isFormOpen = true">{{
      say(T.consentPaper)
    }}</button>
    <form v-else-if="canEdit" novalidate @submit.prevent="save">
      <FormPart :model-value="fields" :wrong="wrong" signed />
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
      <button type="submit" class="button main" :disabled="sending">{{ say(T.consentSave) }}</button>
    </form>
  </section>
</template>
