<script setup lang="ts">
/** Takes back a registration that was confirmed by mistake. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { DECISION_TEXTS } from './words.ts';

const { community, claim, version } = defineProps<{
  community: string;
  claim: string;
  /** The claim's version, for `If-Match`. */
  version: string;
}>();
defineEmits<{ close: []; done: [] }>();

const answer = ref('');

async function undo(key: Form['key']): Promise<void> {
  const body = { reason: 'not_proven', answer: answer.value, undo: true };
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
    <TextField v-model="answer" :label="t(DECISION_TEXTS.answer)" :lines="2" :most="500" :wrong="wrong['answer']" />
  </FormDialog>
</template>
