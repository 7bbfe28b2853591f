<script setup lang="ts">
/** Fetches one of a poll's printouts and opens the print preview. */
import { nextTick, shallowRef, useTemplateRef } from 'vue';
import type { operations } from '../../api/types.ts';
import { useForm } from '../../base/form.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import SheetView from './SheetView.vue';

const { community, poll, sheet, name, before } = defineProps<{
  community: string;
  poll: string;
  sheet: operations['filing_print_sheet']['parameters']['path']['sheet'];
  name: string;
  /** Runs first. If it fails, the printout is not fetched. */
  before?: () => Promise<unknown>;
}>();
const emit = defineEmits<{ closed: [] }>();

const button = useTemplateRef<HTMLElement>('button');
const html = shallowRef<string>();
const { sending, problem, send } = useForm();
const show = (): Promise<void> =>
  send(async () => {
    await before?.();
    html.value = await api.GET('/api/v1/communities/{community}/polls/{poll}/sheets/{sheet}', {
      params: { path: { community, poll, sheet } },
      parseAs: 'text',
    });
  });

async function close(): Promise<void> {
  html.value = undefined;
  // Wait for the preview to close, because a hidden button cannot receive focus.
  await nextTick();
  button.value?.focus();
  emit('closed');
}

const PRINT = bilingual('打印', 'Print (in Chinese): ');
</script>

<template>
  <button ref="button" type="button" class="button" :disabled="sending" @click="show">
    {{ t(PRINT) }}{{ name }}
  </button>
  <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
  <SheetView v-if="html" :html="html" :name="name" prints-at-once @close="close" />
</template>
