<script setup lang="ts">
/** A button that copies text to the clipboard. */
import { nextTick, ref, watch } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';

defineOptions({ inheritAttrs: false });
const { text, prepare } = defineProps<{
  text: string;
  /** Work that changes `text` before it is copied. Returns whether it succeeded. */
  prepare?: (() => Promise<boolean>) | undefined;
}>();
const emit = defineEmits<{ failed: [] }>();
const state = ref<'' | 'copied' | 'failed'>('');
watch(
  () => text,
  () => (state.value = ''),
);

/** Copies by selecting the text. This is the fallback for plain HTTP, where the Clipboard API is unavailable. */
function copyBySelection(): boolean {
  const area = document.createElement('textarea');
  area.value = text;
  // Text outside an open modal dialog cannot be selected.
  (document.querySelector('dialog[open]') ?? document.body).append(area);

  area.select();
  const copied = document.execCommand('copy');
  area.remove();
  return copied;
}

async function copy(): Promise<void> {
  if (prepare) {
    if (!(await prepare())) return;
    await nextTick();
  }

  try {
    await navigator.clipboard.writeText(text);
    state.value = 'copied';
  } catch {
    state.value = copyBySelection() ? 'copied' : 'failed';
  }
  if (state.value === 'failed') emit('failed');
}

const COPIED = bilingual('已复制', 'Copied');
const FAILED = bilingual(
  '这个浏览器不让复制，请用鼠标选中文字再复制。',
  'This browser blocks copying. Select the text and copy it manually.',
);
</script>

<template>
  <button v-bind="$attrs" type="button" @click="copy">
    <span v-if="state === 'copied'">✓ {{ t(COPIED) }}</span>
    <slot v-else />
  </button>
  <span v-if="state === 'failed'" class="complaint" role="alert">{{ t(FAILED) }}</span>
</template>
