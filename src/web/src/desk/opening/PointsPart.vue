<script setup lang="ts">
/** The two files that go between the service and the authority that makes the credentials. */
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import OfflinePage from '../../base/parts/OfflinePage.vue';
import { api, read } from '../client.ts';
import { saveBytes } from '../file.ts';
import { tell } from '../told.ts';
import { N, T } from './words.ts';

const { community, poll, voters } = defineProps<{
  community: string;
  poll: string;
  voters: Schema<'VotersShown'>;
  /** Whether the credentials can no longer change. The list is still needed for replaced slips. */
  fixed: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const { sending, problem, wrong, send } = useForm();
const params = { path: { community, poll } };

const save = (): Promise<void> =>
  send(async () => {
    // Byte for byte: the authority's program takes only its canonical form.
    const text = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/voters/export', { params, parseAs: 'text' }),
    );
    saveBytes(new Blob([text], { type: 'application/json' }), 'voters.json');
  });
const take = (input: HTMLInputElement): Promise<void> =>
  send(async () => {
    const [file] = input.files ?? [];
    input.value = '';
    if (!file) return;
    const headers = { 'Content-Type': 'application/octet-stream' };
    // The type of a binary body is a text; the file goes as it is.
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/voters/points', {
        params,
        body: '',
        bodySerializer: () => file,
        headers,
      }),
    );
    tell(T.imported);
    emit('changed');
  });
</script>

<template>
  <FormProblem :problem="problem" />
  <ul v-if="Object.keys(wrong).length > 0" class="complaint">
    <li v-for="(own, place) in wrong" :key="place">{{ own }} <code>{{ place }}</code></li>
  </ul>
  <p v-if="fixed"
    ><button type="button" class="small-button" :disabled="sending" @click="save">{{ say(T.export) }}</button></p
  >
  <ol v-else>
    <li
      >{{ say(T.export1) }}
      <button type="button" class="small-button" :disabled="sending" @click="save">{{ say(T.export) }}</button></li
    >
    <li>{{ say(T.export2) }} <OfflinePage name="yepiao-credentials.html" /></li>
    <li
      >{{ say(T.export3) }}
      <label class="small-button file"
        ><input type="file" accept=".json" :disabled="sending" @change="take($event.target as HTMLInputElement)" />{{
          say(T.import)
        }}</label
      ></li
    >
  </ol>
  <p v-if="voters.waiting > 0" role="status">{{ say(N.lacking(voters.waiting)) }}</p>
  <p class="hint">{{ say(T.again) }}</p>
</template>
