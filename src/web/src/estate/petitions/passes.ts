/**
 * Stores the passes that the service gives for a correct SMS code, so one code is enough for a whole visit. A pass is lost when the tab closes, except
 * the one received for opening a petition.
 */
import { ref, watch, type Ref } from 'vue';
import { Refused, type Ask } from '../../base/api.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import type { PetitionDetails } from '../../base/petition.ts';
import { estateId } from '../estate.ts';

/** Returns a ref that is saved in the tab's storage. Its value is empty if there is no pass. */
export function useStoredPass(name: string): Ref<string> {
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

function writeOpeningPass(secret: string): void {
  try {
    if (secret) localStorage.setItem(OPENING_KEY, secret);
    else localStorage.removeItem(OPENING_KEY);
  } catch {
    // The browser blocks `localStorage`, so the pass lasts only as long as this tab.
  }
}

/**
 * The last loaded details of each petition, for use without a signal. They contain names, so they are kept only in memory and cleared when the pass
 * changes.
 */
export const detailsCache = new Map<string, PetitionDetails>();

export const initiatorPass = useStoredPass('initiator');
initiatorPass.value = readOpeningPass() ?? initiatorPass.value;
watch(
  initiatorPass,
  (secret) => {
    detailsCache.clear();
    if (!secret) writeOpeningPass('');
  },
  { flush: 'sync' },
);

/**
 * Stores the pass until the initiator signs out. A new SMS code may be unavailable, because anybody can use up the daily quota of codes for the
 * initiator's phone.
 */
export function saveOpeningPass(secret: string): void {
  initiatorPass.value = secret;
  writeOpeningPass(secret);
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
