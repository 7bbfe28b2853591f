/** Detects keyboard navigation, so that shortcut hints are shown only to users who benefit from them. */
import { ref } from 'vue';

export const usesKeyboard = ref(false);

window.addEventListener('keydown', ({ key, target, ctrlKey, metaKey }) => {
  const isTyping = target instanceof Element && target.closest('input, textarea, select') !== null;
  if (!isTyping && !ctrlKey && !metaKey && /^(?:Tab|\w)$/.test(key)) usesKeyboard.value = true;
});
