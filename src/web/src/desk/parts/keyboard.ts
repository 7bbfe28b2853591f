/**
 * Whether the reader steers the desk by keyboard. Only then do hints about keys help; everybody else would have to read
 * past them.
 */
import { ref } from 'vue';

export const usesKeyboard = ref(false);

window.addEventListener('keydown', ({ key, target, ctrlKey, metaKey }) => {
  const isTyping = target instanceof Element && target.closest('input, textarea, select') !== null;
  if (!isTyping && !ctrlKey && !metaKey && /^(?:Tab|\w)$/.test(key)) usesKeyboard.value = true;
});
