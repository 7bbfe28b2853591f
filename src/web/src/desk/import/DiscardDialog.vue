<script setup lang="ts">
/** Asks for confirmation before deleting an import, along with its file and all its decisions. */
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { api, versioned } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { DESK_TEXTS } from '../words.ts';
import type { ImportPath } from './draft-import.ts';
import { TEXTS } from './words.ts';

const { path } = defineProps<{ path: ImportPath }>();
const emit = defineEmits<{ close: []; done: [] }>();
const { sending, problem, send } = useForm();

const discard = (): Promise<void> =>
  send(async () => {
    const { version } = await versioned.GET('/api/v1/communities/{community}/roll/imports/{import}', {
      params: { path },
    });
    await api.DELETE('/api/v1/communities/{community}/roll/imports/{import}', {
      params: { path, header: { 'If-Match': version } },
    });
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="t(TEXTS.discardTitle)" @close="$emit('close')">
    <FormProblem :problem="problem" />
    <p class="panel warn">{{ t(TEXTS.discardNote) }}</p>
    <div class="actions">
      <button type="button" class="button danger" :disabled="sending" @click="discard">{{ t(TEXTS.discard) }}</button>
      <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
