<script setup lang="ts">
/** Takes back a registration that was confirmed by mistake. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { REJECTIONS } from './decisions.ts';
import { DECISION_TEXTS } from './words.ts';

const { community, claim, version } = defineProps<{
  community: string;
  claim: string;
  /** The claim's version, for `If-Match`. */
  version: string;
}>();
defineEmits<{ close: []; done: [] }>();

const reason = ref('');
const answer = ref('');

async function undo(key: Form['key']): Promise<void> {
  const body = { reason: reason.value, answer: answer.value, undo: true };
  await api.POST('/api/v1/communities/{community}/claims/{claim}/reject', {
    params: { path: { community, claim }, header: { 'If-Match': version, ...key(body) } },
    body,
  });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(DECISION_TEXTS.undo)"
    :button="t(DECISION_TEXTS.undo)"
    :submit="undo"
    danger
    @close="$emit('close')"
    @done="$emit('done')"
  >
    <p class="panel warn">{{ t(DECISION_TEXTS.undoEffect) }}</p>
    <ChoiceField
      v-model="reason"
      :label="t(DECISION_TEXTS.undoReason)"
      :choices="REJECTIONS.map(({ value, name }) => ({ value, name: t(name) }))"
      :wrong="wrong['reason']"
    />
    <TextField v-model="answer" :label="t(DECISION_TEXTS.answer)" :lines="2" :most="500" :wrong="wrong['answer']" />
  </FormDialog>
</template>
