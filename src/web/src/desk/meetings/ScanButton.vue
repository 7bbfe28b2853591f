<script setup lang="ts">
/** Uploads pictures or a PDF of the signed minutes. */
import { useForm } from '../../base/form.ts';
import { t } from '../../i18n/index.ts';
import { SCANS } from '../documents.ts';
import { uploadScans } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, refresh } = defineProps<{
  path: { community: string; meeting: string };
  refresh: () => Promise<unknown>;
}>();
const { sending, problem, send } = useForm();

async function upload(event: Event): Promise<void> {
  const input = event.target as HTMLInputElement;
  await send(() => uploadScans(path, [...(input.files ?? [])]).finally(() => void refresh()));
  input.value = '';
}
</script>

<template>
  <label class="button file">
    {{ t(TEXTS.uploadMinutes) }}<input type="file" multiple :accept="SCANS" :disabled="sending" @change="upload" />
  </label>
  <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
</template>
