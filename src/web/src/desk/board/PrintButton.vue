<script setup lang="ts">
/** Downloads a printable page from the service and shows it for printing. */
import { nextTick, shallowRef, useTemplateRef } from 'vue';
import { useForm } from '../../base/form.ts';
import { download } from '../client.ts';
import SheetView from '../parts/SheetView.vue';

const { path, main = false } = defineProps<{ path: string; name: string; main?: boolean }>();
const button = useTemplateRef<HTMLElement>('button');
const html = shallowRef<string>();
const { sending, problem, send } = useForm();

const showSheet = (): Promise<void> =>
  send(async () => {
    html.value = await (await download(path)).text();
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
    {{ name }}
  </button>
  <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
  <SheetView v-if="html" :html="html" :name="name" @close="close" />
</template>
