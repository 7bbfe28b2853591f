<script setup lang="ts">
/** Explains why an upload takes longer than usual. */
import { bilingual, t } from '../../i18n/index.ts';
import { queuedUploads } from '../upload-queue.ts';

const TEXTS = {
  queued: bilingual(
    '现在上传的人多，正在排队。轮到了会自动上传，可能要等几分钟。',
    'Many people are uploading right now. Your file is in the queue, which can take a few minutes.',
  ),
};
</script>

<template>
  <p v-if="queuedUploads > 0" role="status">{{ t(TEXTS.queued) }}</p>
</template>
