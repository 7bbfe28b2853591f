/** The passes that codes buy. The tab keeps them, so that one code serves a whole visit. Only the pass from opening a petition outlasts the tab. */
import { ref, watch, type Ref } from 'vue';
import { Refused, type Ask } from '../../base/api.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import type { Details } from '../../base/petition.ts';
import { estateId } from '../estate.ts';

/** Empty while there is none. */
export function keepPass(name: string): Ref<string> {
  const key = `yepiao.pass.${estateId}.${name}`;
  const pass = ref(remembered(key) ?? '');
  watch(pass, (secret) => (secret ? remember(key, secret) : forget(key)), { flush: 'sync' });
  return pass;
}

const OPENING_KEY = `yepiao.pass.${estateId}.opening`;

function readOpeningPass(): string | undefined {
  try {
    return localStorage.getItem(OPENING_KEY) ?? undefined;
  } catch {
    return undefined;
  }
}

function storeOpeningPass(secret: string): void {
  try {
    if (secret) localStorage.setItem(OPENING_KEY, secret);
    else localStorage.removeItem(OPENING_KEY);
  } catch {
    // Storage is forbidden, so only the tab has the pass.
  }
}

/** What the initiator last read of each petition, for a stair without signal. It has names, so it stays in memory and goes with the pass. */
export const lastDetails = new Map<string, Details>();

export const initiatorPass = keepPass('initiator');
initiatorPass.value = readOpeningPass() ?? initiatorPass.value;
watch(
  initiatorPass,
  (secret) => {
    lastDetails.clear();
    if (!secret) storeOpeningPass('');
  },
  { flush: 'sync' },
);

/** The browser keeps this pass until the initiator leaves, because anybody can use up the codes with which they would come back. */
export function keepOpeningPass(secret: string): void {
  initiatorPass.value = secret;
  storeOpeningPass(secret);
}

/** Runs a request with the options that send the pass. Clears the pass if it has expired. */
export async function withPass<T>(pass: Ref<string>, request: (options: Pick<Ask, 'fresh' | 'headers'>) => Promise<T>): Promise<T> {
  try {
    return await request({ fresh: true, headers: { 'Yepiao-Secret': pass.value } });
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 401) pass.value = '';
    throw reason;
  }
}
