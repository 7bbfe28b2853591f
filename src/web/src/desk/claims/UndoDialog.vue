<script setup lang="ts">
/** Takes back a registration that was confirmed by mistake. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import type { Details } from './claims.ts';
import { listRejections } from './decisions.ts';
import { DECISION_TEXTS } from './words.ts';

const { community, details, version } = defineProps<{
  community: string;
  details: Details;
  /** The claim's version, for `If-Match`. */
  version: string;
  revertsRoll: boolean;
}>();

const reason = ref('');
const answer = ref('');

async function undo(key: Form['key']): Promise<void> {
  const body = { reason: reason.value, ...(answer.value.trim() && { answer: answer.value }), undo: true };
  await api.POST('/api/v1/communities/{community}/claims/{claim}/reject', {
    params: { path: { community, claim: details.claim.id }, header: { 'If-Match': version, ...key(body) } },
    body,
  });
}
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="t(DECISION_TEXTS.undo)" :submit="undo" danger>
    <p class="panel warn">{{ t(revertsRoll ? DECISION_TEXTS.undoEffect : DECISION_TEXTS.undoApprovalEffect) }}</p>
    <ChoiceField
      v-model="reason"
      :label="t(DECISION_TEXTS.undoReason)"
      :choices="listRejections(details).map(({ value, name }) => ({ value, name: t(name) }))"
      :wrong="wrong['reason']"
    />
    <TextField
      v-model="answer"
      :label="t(DECISION_TEXTS.answer)"
      :lines="2"
      :most="500"
      optional
      :wrong="wrong['answer']"
    />
  </FormDialog>
</template>
