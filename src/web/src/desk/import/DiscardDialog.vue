<script setup lang="ts">
/** Asks for confirmation before deleting an import, along with its file and all its decisions. */
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api, read, readVersion } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import type { ImportPath } from './draft-import.ts';
import { T } from './words.ts';

const { path } = defineProps<{ path: ImportPath }>();
const emit = defineEmits<{ close: []; done: [] }>();
const { sending, problem, send } = useForm();

const discard = (): Promise<void> =>
  send(async () => {
    const { version } = await readVersion(
      api.GET('/api/v1/communities/{community}/roll/imports/{import}', { params: { path } }),
    );
    await read(
      api.DELETE('/api/v1/communities/{community}/roll/imports/{import}', {
        params: { path, header: { 'If-Match': version } },
      }),
    );
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(T.discardTitle)" @close="$emit('close')">
    <FormProblem :problem="problem" />
    <p class="panel warn">{{ say(T.discardNote) }}</p>
    <div class="actions">
      <button type="button" class="button danger" :disabled="sending" @click="discard">{{ say(T.discard) }}</button>
      <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
    </div>
  </DialogFrame>
</template>
