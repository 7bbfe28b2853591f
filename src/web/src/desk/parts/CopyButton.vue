<script setup lang="ts">
/** Copies a text, to be pasted into WeChat or a message. */
import { ref, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';

defineOptions({ inheritAttrs: false });
const { text } = defineProps<{ text: string }>();
const state = ref<'' | 'copied' | 'failed'>('');
watch(
  () => text,
  () => (state.value = ''),
);

/** For addresses without https, where the browser keeps its clipboard from scripts: copies what is marked. */
function copyMarked(): boolean {
  const area = document.createElement('textarea');
  area.value = text;
  // What lies outside of an open dialog cannot be marked.
  (document.querySelector('dialog[open]') ?? document.body).append(area);
  area.select();
  const copied = document.execCommand('copy');
  area.remove();
  return copied;
}

async function copy(): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    state.value = 'copied';
  } catch {
    state.value = copyMarked() ? 'copied' : 'failed';
  }
}
const COPIED = said('已复制', 'Copied');
const FAILED = said(
  '这个浏览器不让复制，请用鼠标选中文字再复制。',
  'This browser blocks copying. Select the text and copy it manually.',
);
</script>

<template>
  <button v-bind="$attrs" type="button" @click="copy"
    ><span v-if="state === 'copied'">✓ {{ say(COPIED) }}</span><slot v-else /></button
  >
  <span v-if="state === 'failed'" class="complaint" role="alert">{{ say(FAILED) }}</span>
</template>
