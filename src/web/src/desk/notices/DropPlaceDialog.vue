<script setup lang="ts">
/** Drops a location from final notices, for example a garage that has no board. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import { labelled } from '../words.ts';
import { TEXTS } from './board-words.ts';
import type { Board } from './posting.ts';

const { board } = defineProps<{ board: Board }>();

const reason = ref<string>('');

async function drop(key: Form['key']): Promise<void> {
  const body = { place: board.place, reason: reason.value };
  const { 'Idempotency-Key': sharedKey } = key(body);

  for (const path of board.missing) {
    const params = { path, header: { 'Idempotency-Key': `${sharedKey}-${path.notice}` } };
    await api.POST('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/drop-place', { params, body });
  }
}
</script>

<template>
  <FormDialog v-slot="{ wrong }" :heading="t(labelled(TEXTS.drop, board.place))" :submit="drop" :button="t(TEXTS.drop)">
    <p>{{ t(TEXTS.dropHint) }}</p>
    <TextField v-model="reason" :label="t(TEXTS.reason)" :most="100" :wrong="wrong['reason'] ?? wrong['place']" />
  </FormDialog>
</template>
