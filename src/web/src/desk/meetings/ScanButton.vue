<script setup lang="ts">
/** Uploads pictures or a PDF of the signed minutes. */
import { takeFiles } from '../../base/chosen-files.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { SCANS } from '../documents.ts';
import { uploadScans } from './requests.ts';
import { TEXTS } from './words.ts';

const { path, refresh } = defineProps<{
  path: { community: string; meeting: string };
  refresh: () => Promise<unknown>;
}>();
const [upload, { sending, problem }] = useAction((event: Event) =>
  uploadScans(path, takeFiles(event)).finally(() => void refresh()),
);
</script>

<template>
  <label class="button file">
    {{ t(TEXTS.uploadMinutes) }}<input type="file" multiple :accept="SCANS" :disabled="sending" @change="upload" />
  </label>
  <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
</template>
