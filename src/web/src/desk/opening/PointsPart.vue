<script setup lang="ts">
/** Exports the voter list for the credential authority and uploads the public credentials that it returns. */
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import OfflinePage from '../../base/parts/OfflinePage.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api, fileBody } from '../client.ts';
import { saveBytes } from '../file.ts';
import { usePollPath } from '../parts/place.ts';
import { tell } from '../told.ts';
import { COUNT_TEXTS, TEXTS } from './words.ts';

const { voters } = defineProps<{
  voters: Schema<'VotersShown'>;
  /** Whether the credentials are locked. The voter list can still be exported for replacement slips. */
  isLocked: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();
const { sending, problem, wrong, send } = useForm();
const params = { path: usePollPath() };

const exportVoters = (): Promise<void> =>
  send(async () => {
    // Save the response unchanged, because the authority's tool accepts only canonical JSON.
    const text = await api.POST('/api/v1/communities/{community}/polls/{poll}/voters/export', {
      params,
      parseAs: 'text',
    });
    saveBytes(new Blob([text], { type: 'application/json' }), 'voters.json');
  });

const uploadPoints = (event: Event): Promise<void> =>
  send(async () => {
    const [file] = takeFiles(event);
    if (!file) return;

    await api.POST('/api/v1/communities/{community}/polls/{poll}/voters/points', { params, ...fileBody(file) });

    tell(TEXTS.imported);
    emit('changed');
  });
</script>

<template>
  <FormProblem :problem="problem" />
  <ul v-if="Object.keys(wrong).length > 0" class="complaint">
    <li v-for="(message, pointer) in wrong" :key="pointer">{{ message }} <code>{{ pointer }}</code></li>
  </ul>
  <p v-if="isLocked">
    <button type="button" class="small-button" :disabled="sending" @click="exportVoters">{{ t(TEXTS.export) }}</button>
  </p>
  <ol v-else>
    <li>
      {{ t(TEXTS.export1) }}
      <button type="button" class="small-button" :disabled="sending" @click="exportVoters">
        {{ t(TEXTS.export) }}
      </button>
    </li>
    <li>{{ t(TEXTS.export2) }} <OfflinePage name="yepiao-credentials.html" /></li>
    <li>
      {{ t(TEXTS.export3) }}
      <label class="small-button file">
        <input type="file" accept=".json" :disabled="sending" @change="uploadPoints" />{{ t(TEXTS.import) }}
      </label>
    </li>
  </ol>
  <p v-if="voters.waiting > 0" role="status">{{ t(COUNT_TEXTS.lacking(voters.waiting)) }}</p>
  <p class="hint">{{ t(TEXTS.again) }}</p>
</template>
