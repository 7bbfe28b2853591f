/**
 * Stores the passes that the service gives for a correct SMS code, so one code is enough for a whole visit. A pass is
 * lost when the tab closes. The browser that opened a petition gets a new one for its cookie.
 */
import { ref, watch, type Ref } from 'vue';
import { fetchJson, Refused, type Ask } from '../../base/api.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import type { PetitionDetails } from '../../base/petition.ts';
import { estateId, path } from '../estate.ts';

/** Returns a ref that is saved in the tab's storage. Its value is empty if there is no pass. */
export function useStoredPass(name: string): Ref<string> {
  const key = `yepiao.pass.${estateId}.${name}`;
  const pass = ref(remembered(key) ?? '');
  watch(pass, (secret) => (secret ? remember(key, secret) : forget(key)), { flush: 'sync' });
  return pass;
}

/**
 * The last loaded details of each petition, for use without a signal. They contain names, so they are kept only in
 * memory and cleared when the pass changes.
 */
export const detailsCache = new Map<string, PetitionDetails>();

export const initiatorPass = useStoredPass('initiator');
watch(initiatorPass, () => detailsCache.clear(), { flush: 'sync' });

/** Where earlier releases kept the pass for an opened petition. */
const OLD_PASS_KEY = `yepiao.pass.${estateId}.opening`;

function readOldPass(): string {
  try {
    return localStorage.getItem(OLD_PASS_KEY) ?? '';
  } catch {
    return '';
  }
}

/**
 * If the tab has no pass, gets one for the petitions that this browser has opened. Without an answer, the initiator can
 * still use a code.
 */
async function resumeInitiator(): Promise<void> {
  if (initiatorPass.value) return;
  const answer = await fetchJson(path('initiator/resume'), { withCookies: true, fresh: true }).catch(() => undefined);
  initiatorPass.value ||= answer?.pass?.secret ?? readOldPass();
}

/**
 * Like `withPass` for the initiator, but renews a pass that has expired. Returns `undefined` if this browser is not an
 * initiator's.
 */
export async function askAsInitiator<T>(
  request: (options: Pick<Ask, 'fresh' | 'headers'>) => Promise<T>,
  mayRetry = true,
): Promise<T | undefined> {
  await resumeInitiator();
  if (!initiatorPass.value) return undefined;
  try {
    return await withPass(initiatorPass, request);
  } catch (reason) {
    if (!(reason instanceof Refused && reason.status === 401)) throw reason;
    return mayRetry ? askAsInitiator(request, false) : undefined;
  }
}

export async function signInitiatorOut(): Promise<void> {
  await fetchJson(path('initiator/resume'), { method: 'DELETE', withCookies: true });
  if (readOldPass()) localStorage.removeItem(OLD_PASS_KEY);
  initiatorPass.value = '';
}

/** Runs a request with the options that send the pass. Clears the pass if it has expired. */
export async function withPass<T>(
  pass: Ref<string>,
  request: (options: Pick<Ask, 'fresh' | 'headers'>) => Promise<T>,
): Promise<T> {
  try {
    return await request({ fresh: true, headers: { 'Yepiao-Secret': pass.value } });
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 401) pass.value = '';
    throw reason;
  }
}
