<script setup lang="ts">
/** Explains how a recommended nominee can give consent, and lets staff enter the form that the nominee signed. */
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { hasSms } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { useDraft } from '../draft.ts';
import { tell } from '../told.ts';
import { refuseFields } from '../validate.ts';
import { labelled } from '../words.ts';
import ChangeProblem from './ChangeProblem.vue';
import FormPart from './FormPart.vue';
import { acceptsChanges, type OpenNomination } from './nominations.ts';
import { validatePaperForm, newForm, toSignedForm } from './paper.ts';
import { sendIdentity } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, version, nominee, poll, isReviewer } = defineProps<OpenNomination & { isReviewer: boolean }>();
const emit = defineEmits<{ done: [] }>();
const { fields, clear } = useDraft(`consent/${path.nomination}`, newForm(nominee.form));
const { sending, problem, wrong, send } = useForm('form/');
const canEdit = computed(() => isReviewer && acceptsChanges(poll));
const isFormOpen = ref(false);

const save = (): Promise<void> =>
  send(async () => {
    refuseFields(TEXTS.fix, validatePaperForm(fields, true));

    await sendIdentity(path, version, toSignedForm(fields));
    clear();

    tell(labelled(nominee.form.name, TEXTS.consented));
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
      <ChangeProblem :problem="problem" @stale="reload" />
      <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.consentSave) }}</button>
    </form>
  </section>
</template>
