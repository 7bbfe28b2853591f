<script setup lang="ts">
/** Downloads a printout and opens the print preview. */
import { nextTick, shallowRef, useTemplateRef } from 'vue';
import { useAction } from '../action.ts';
import { download } from '../client.ts';
import SheetView from './SheetView.vue';

const { path } = defineProps<{
  path: string;
  /** The button's label. */
  name: string;
  /** The printout's title, if it differs from the label. */
  title?: string;
  main?: boolean;
  printsAtOnce?: boolean;
}>();

const button = useTemplateRef<HTMLElement>('button');
const html = shallowRef<string>();
const [show, { sending, problem }] = useAction(async () => {
  html.value = await (await download(path)).text();
});

async function close(): Promise<void> {
  html.value = undefined;
  // Wait for the preview to close, because a hidden button cannot receive focus.
  await nextTick();
  button.value?.focus();
}
</script>

<template>
  <button ref="button" type="button" class="button" :class="{ main }" :disabled="sending" @click="show">
    {{ name }}
  </button>
  <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
  <SheetView v-if="html" :html="html" :name="title ?? name" :prints-at-once="printsAtOnce" @close="close" />
</template>
