<script setup lang="ts">
/**
 * The title of a screen, and of the document. It takes the focus when the screen comes, so that it is read first and the keyboard goes on
 * from there.
 */
import { onMounted, onUpdated, ref } from 'vue';
import { say } from '../../base/lang.ts';
import { W } from '../words.ts';

/** The document's title, where the heading is not fit for the browser's history. */
const { name } = defineProps<{ name?: string }>();
const title = ref<HTMLElement>();
const nameDocument = (): void => void (document.title = `${name ?? title.value?.textContent ?? ''} · ${say(W.brand)}`);
onUpdated(nameDocument);
onMounted(() => {
  nameDocument();
  window.scrollTo(0, 0);
  title.value?.focus({ preventScroll: true });
});
</script>

<template>
  <h1 ref="title" tabindex="-1"><slot /></h1>
</template>
