/**
 * Stores the tokens issued for SMS codes, so that one code lasts until the tab is closed. The browser that started a
 * petition can exchange its cookie for a new token.
 */
import { ref, watch, type Ref } from 'vue';
import { fetchJson, Refused, type Ask } from '../../base/api.ts';
import { readFromDevice, saveOnDevice } from '../../base/device-memory.ts';
import { forget, remember, remembered } from '../../base/memory.ts';
import type { PetitionDetails } from '../../base/petition.ts';
import { communityId, path } from '../community.ts';

/** Returns a ref that is saved in the tab's storage. Its value is empty if there is no token. */
export function useStoredPass(name: string): Ref<string> {
  const key = `yepiao.pass.${communityId}.${name}`;
  const pass = ref(remembered(key) ?? '');
  watch(pass, (secret) => (secret ? remember(key, secret) : forget(key)), { flush: 'sync' });
  return pass;
}

/**
 * The last loaded details of each petition, for use without a signal. They contain names, so they are kept only in
 * memory and cleared when the token changes.
 */
export const detailsCache = new Map<string, PetitionDetails>();

export const initiatorPass = useStoredPass('initiator');
watch(initiatorPass, () => detailsCache.clear(), { flush: 'sync' });

/** The key under which earlier releases stored the initiator's token. */
const OLD_PASS_KEY = `yepiao.pass.${communityId}.opening`;

/**
 * Exchanges the cookie for an initiator token if the tab has none. If this fails, the initiator can still use a code.
 */
async function resumeInitiator(): Promise<void> {
  if (initiatorPass.value) return;
  const answer = await fetchJson(path('initiator/resume'), { withCookies: true, fresh: true }).catch(() => undefined);
  initiatorPass.value ||= answer?.pass?.secret ?? readFromDevice(OLD_PASS_KEY) ?? '';
}

/**
 * Like `withPass` for the initiator, but renews a token that has expired. Returns `undefined` if this browser is not an
 * initiator's.
 */
export async function fetchAsInitiator<T>(
  request: (options: Pick<Ask, 'fresh' | 'headers'>) => Promise<T>,
  mayRetry = true,
): Promise<T | undefined> {
  await resumeInitiator();
  if (!initiatorPass.value) return undefined;
  try {
    return await withPass(initiatorPass, request);
  } catch (reason) {
    if (!(reason instanceof Refused && reason.status === 401)) throw reason;
    return mayRetry ? fetchAsInitiator(request, false) : undefined;
  }
}

export async function signInitiatorOut(): Promise<void> {
  await fetchJson(path('initiator/resume'), { method: 'DELETE', withCookies: true });
  saveOnDevice(OLD_PASS_KEY, undefined);
  initiatorPass.value = '';
}

/** Runs a request with the token, and clears the token if it has expired. */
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
