/**
 * Tracks which owner is signed in to a community. The token from an SMS code or a check is held in session storage.
 * Remembered owners are stored in an HttpOnly cookie, which the server exchanges for tokens with fewer permissions.
 */
import { computed, reactive, ref, shallowRef } from 'vue';
import { fetchJson, Refused } from '../api.ts';
import type { Form } from '../form.ts';
import { forget, parseStored, remember, remembered } from '../memory.ts';
import type { Schema } from '../query.ts';
import { clearIdentity, saveIdentity, toAddress, type ClaimedIdentity, type IdentityProof } from './identity.ts';

/** Flat and name are spelled as on the roll. */
export interface SignedInOwner extends ClaimedIdentity {
  readonly id: string;
  /** The owner token, sent in the `Yepiao-Secret` header. */
  readonly pass: string;
  /** Whether the token was issued for an SMS code in the past hour, rather than for the cookie. */
  readonly hasCode: boolean;
  /** Whether the token was issued for an SMS code or an in-person check in the past hour. */
  readonly isFresh: boolean;
  /** The in-person check with which the owner signed in. */
  readonly check?: Schema<'AdvanceCheck'> | undefined;
}

export type Session = ReturnType<typeof createSession>;

const NOBODY = 'nobody';
/**
 * Slightly less than the server's one-hour limit, so that nobody starts a form with a token that is about to expire.
 */
const FRESH_PASS_MS = 55 * 60_000;

function toOwner({ id, name, unit, secret, check }: Schema<'OwnerPass'>, hasCode: boolean): SignedInOwner {
  return { id, name, unit: toAddress(unit), pass: secret, hasCode, isFresh: hasCode, check };
}

function loadFreshOwner(key: string): SignedInOwner | undefined {
  const { owner, until = 0 } = parseStored<{ owner?: SignedInOwner; until?: number }>(remembered(key)) ?? {};
  return Date.now() < until ? owner : undefined;
}

function createSession(community: string) {
  const route = `communities/${encodeURIComponent(community)}/owner` as const;
  const passKey = `yepiao.owner.${community}.pass`;
  const choiceKey = `yepiao.owner.${community}.choice`;
  const freshOwner = shallowRef(loadFreshOwner(passKey));
  /** The owners whom this browser remembers. */
  const rememberedOwners = shallowRef<readonly SignedInOwner[]>([]);
  /** Sign-ins that ended because the phone number changed, the flat was sold or the owner signed out everywhere. */
  const ended = shallowRef<readonly Schema<'EndedSignIn'>[]>([]);
  const chosenId = ref(remembered(choiceKey));
  const isLoading = ref(true);
  /** The active owner. Unset while the cookie is being read, or if it lists several owners and none is selected. */
  const owner = computed(() => {
    const all = rememberedOwners.value;
    return (
      freshOwner.value ??
      (chosenId.value === undefined && all.length === 1 ? all[0] : all.find(({ id }) => id === chosenId.value))
    );
  });

  async function resume(): Promise<void> {
    // If this request fails, the owner can still sign in with a code.
    const answer = await fetchJson(`${route}/resume`, { withCookies: true, fresh: true }).catch(() => undefined);
    rememberedOwners.value = answer?.owners.map((pass) => toOwner(pass, false)) ?? [];
    ended.value = answer?.ended ?? [];
    if (ended.value.some(({ check }) => check && check.id === freshOwner.value?.check?.id)) dropFreshPass();
    if (owner.value) saveIdentity(community, owner.value);
    isLoading.value = false;
  }
  let resuming = resume();

  function dropFreshPass(): void {
    freshOwner.value = undefined;
    forget(passKey);
  }

  /** Selects a remembered owner. Omit the ID to clear the selection, so that `OwnerGate` asks again. */
  function choose(id = NOBODY): void {
    dropFreshPass();
    chosenId.value = id;
    remember(choiceKey, id);
    if (owner.value) saveIdentity(community, owner.value);
    else clearIdentity(community);
  }

  /** Selects an owner who has just been identified, and keeps their token for this tab. */
  function keepFresh(signedIn: SignedInOwner): void {
    choose(signedIn.id);
    freshOwner.value = signedIn;
    remember(passKey, JSON.stringify({ owner: signedIn, until: Date.now() + FRESH_PASS_MS }));
    saveIdentity(community, signedIn);
  }

  /** Resolves to `owner`, once the cookie has been read. */
  async function findOwner(): Promise<SignedInOwner | undefined> {
    await resuming;
    return owner.value;
  }

  /** Discards an expired token and reads the cookie again. */
  async function renew(): Promise<void> {
    // The new token must belong to the same owner, even if the cookie now lists only someone else.
    chosenId.value = owner.value?.id ?? chosenId.value;
    resuming = resume();
    await resuming;
    dropFreshPass();
  }

  const leave = (body: { id: string; everywhere?: boolean }, pass = '') =>
    fetchJson(`${route}/leave`, { body, withCookies: true, headers: { 'Yepiao-Secret': pass } });

  /** Runs a request with the owner's token. An expired token is renewed from the cookie if possible. */
  async function withPass<T>(
    request: (options: { fresh: true; headers: Record<string, string> }) => Promise<T>,
  ): Promise<T> {
    const attempt = async (): Promise<T> =>
      request({ fresh: true, headers: { 'Yepiao-Secret': (await findOwner())?.pass ?? '' } });

    try {
      return await attempt();
    } catch (reason) {
      if (!(reason instanceof Refused && reason.code === 'owner_pass_ended')) throw reason;
      await renew();
      if (!owner.value) throw reason;
      return attempt();
    }
  }

  async function signIn(proof: IdentityProof, shouldRemember: boolean, key: Form['key']): Promise<void> {
    const body = { ...proof, remember: shouldRemember };
    const signedIn = toOwner(await fetchJson(`${route}/pass`, { body, withCookies: true, headers: key(body) }), true);

    // The form has shown why the earlier sign-in ended, and need not show it again.
    if (!shouldRemember && ended.value.some(({ id }) => id === signedIn.id))
      await leave({ id: signedIn.id }).catch(() => undefined);
    if (shouldRemember || ended.value.length > 0) await resume();

    keepFresh(signedIn);
  }

  /** Makes this browser forget the owner. `everywhere` ends all their sign-ins, and needs `owner.isFresh`. */
  async function signOut(everywhere = false): Promise<void> {
    if (!owner.value) return;
    await leave({ id: owner.value.id, everywhere }, owner.value.pass);
    await resume();
    choose();
  }

  const state = { owner, remembered: rememberedOwners, ended, isLoading };
  return reactive({ ...state, findOwner, choose, keepFresh, renew, withPass, signIn, signOut });
}

const sessions = new Map<string, Session>();

/** Returns the community's shared reactive session. The first call reads the cookie. */
export function useSession(community: string): Session {
  const session = sessions.get(community) ?? createSession(community);
  sessions.set(community, session);
  return session;
}
