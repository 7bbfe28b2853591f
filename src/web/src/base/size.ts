/** 大字: text a quarter larger, until the tab is closed. The estate's page keeps it for other tabs; the ballot's page leaves nothing behind. */
import { ref, watchEffect } from 'vue';
import { readFromDevice, saveOnDevice } from './device-memory.ts';
import { remember, remembered } from './memory.ts';

const KEY = 'yepiao.large';

export const large = ref((remembered(KEY) ?? readFromDevice(KEY)) === '1');

watchEffect(() => {
  document.documentElement.classList.toggle('large', large.value);
  if (!large.value) saveOnDevice(KEY, undefined);
  else if (location.pathname.startsWith('/e/')) saveOnDevice(KEY, '1');
});

export function switchSize(): void {
  large.value = !large.value;
  remember(KEY, large.value ? '1' : '0');
}
