<script setup lang="ts">
/** Downloads a list's notice, paper form or table, and shows it for printing. */
import { nextTick, shallowRef, useTemplateRef } from 'vue';
import { useForm } from '../../base/form.ts';
import { api } from '../client.ts';
import SheetView from '../parts/SheetView.vue';
import type { ListPath } from './list.ts';

const {
  path,
  sheet,
  main = false,
} = defineProps<{ path: ListPath; sheet: 'notice' | 'form' | 'table'; label: string; title: string; main?: boolean }>();
const button = useTemplateRef<HTMLElement>('button');
const html = shallowRef<string>();
const { sending, problem, send } = useForm();
const showSheet = (): Promise<void> =>
  send(async () => {
    html.value = await api.GET('/api/v1/communities/{community}/lists/{list}/sheets/{sheet}', {
      params: { path: { ...path, sheet } },
      parseAs: 'text',
    });
  });
async function close(): Promise<void> {
  html.value = undefined;
  // Wait until the print view is gone: the button cannot get the focus while it is hidden.
  await nextTick();
  button.value?.focus();
}
</script>

<template>
  <button ref="button" type="button" class="button" :class="{ main }" :disabled="sending" @click="showSheet">
    {{ label }}
  </button>
  <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
  <SheetView v-if="html" :html="html" :name="title" @close="close" />
</template>
