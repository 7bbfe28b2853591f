<script setup lang="ts">
/** A recommended person has not agreed yet: how they can, and the form that they signed. */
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
import { lacksOf, newForm, toForm } from './paper.ts';
import { sendIdentity, type NominationPath } from './requests.ts';
import { T } from './words.ts';

const { path, version, nominee, works } = defineProps<{
  path: NominationPath;
  version: string;
  nominee: Schema<'Nominee'>;
  /** Whether the reader may change something now. */
  works: boolean;
}>();
const emit = defineEmits<{ done: [] }>();
const { fields, clear } = useDraft(`consent/${path.nomination}`, newForm(nominee.form));
const { sending, problem, wrong, send } = useForm('form/');
const open = ref(false);

const save = (): Promise<void> =>
  send(async () => {
    const found = lacksOf(fields, true);
    if (found.length > 0) throw new Refused('fields', say(T.fix), 422, 0, '', found);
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
    <button v-if="works && !open" type="button" class="button main" @click="open = true">{{
      say(T.consentPaper)
    }}</button>
    <form v-else-if="works" novalidate @submit.prevent="save">
      <FormPart :model-value="fields" :wrong="wrong" signed />
      <ChangeProblem :problem="problem" @stale="$emit('done')" />
      <button type="submit" class="button main" :disabled="sending">{{ say(T.consentSave) }}</button>
    </form>
  </section>
</template>
