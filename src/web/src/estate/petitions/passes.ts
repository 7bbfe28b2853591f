/** The passes that codes buy. The tab keeps them, so that one code serves a whole visit, and a phone that is put away keeps none. */
import { ref, watch, type Ref } from 'vue';
import { json, Refused, type Ask } from '../../base/api.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import { estateId, path } from '../estate.ts';

/** Empty while there is none. */
export function keepPass(name: string): Ref<string> {
  const key = `yepiao.pass.${estateId}.${name}`;
  const pass = ref(remembered(key) ?? '');
  watch(pass, (secret) => (secret ? remember(key, secret) : forget(key)), { flush: 'sync' });
  return pass;
}

export const initiatorPass = keepPass('initiator');

/** Asks below the estate's path, and drops a pass that has ended. */
export async function askWith<T>(pass: Ref<string>, rest: string, ask: Ask = {}, read: (path: string, ask: Ask) => Promise<T> = json): Promise<T> {
  try {
    return await read(path(rest), { ...ask, fresh: true, headers: { ...ask.headers, 'Yepiao-Secret': pass.value } });
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 401) pass.value = '';
    throw reason;
  }
}
