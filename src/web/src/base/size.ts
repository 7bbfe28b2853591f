/** 大字: text a quarter larger, until the tab is closed. The estate's page keeps it for other tabs; the ballot's page leaves nothing behind. */
import { ref, watchEffect } from 'vue';
import { remember, remembered } from './memory.ts';

const KEY = 'yepiao.large';

export const large = ref(false);

try {
  large.value = (remembered(KEY) ?? localStorage.getItem(KEY)) === '1';
} catch {
  // The browser blocks storage.
}

watchEffect(() => {
  document.documentElement.classList.toggle('large', large.value);
  try {
    if (!large.value) localStorage.removeItem(KEY);
    else if (location.pathname.startsWith('/e/')) localStorage.setItem(KEY, '1');
  } catch {
    // Then it lasts for this page.
  }
});

export function switchSize(): void {
  large.value = !large.value;
  remember(KEY, large.value ? '1' : '0');
}
