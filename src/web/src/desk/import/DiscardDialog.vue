<script setup lang="ts">
/** Asks for confirmation before deleting an import, along with its file and all its decisions. */
import { t } from '../../i18n/index.ts';
import { api, versioned } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import type { ImportPath } from './draft-import.ts';
import { TEXTS } from './words.ts';

const { path } = defineProps<{ path: ImportPath }>();
defineEmits<{ close: []; done: [] }>();

async function discard(): Promise<void> {
  const { version } = await versioned.GET('/api/v1/communities/{community}/roll/imports/{import}', {
    params: { path },
  });
  await api.DELETE('/api/v1/communities/{community}/roll/imports/{import}', {
    params: { path, header: { 'If-Match': version } },
  });
}
</script>

<template>
  <FormDialog
    :heading="t(TEXTS.discardTitle)"
    :button="t(TEXTS.discard)"
    danger
    :submit="discard"
    @close="$emit('close')"
    @done="$emit('done')"
  >
    <p class="panel warn">{{ t(TEXTS.discardNote) }}</p>
  </FormDialog>
</template>
