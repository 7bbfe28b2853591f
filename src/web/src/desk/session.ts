/**
 * The staff session. The access token is held in memory, and the refresh cookie is not readable by scripts. If the
 * session expires during use, the page asks for the password and then resumes its pending requests.
 */
import { reactive } from 'vue';
import { offline, type Refused } from '../base/api.ts';
import { signInAs } from '../base/demo.ts';
import type { Schema } from '../base/query.ts';
import { noticeClock, service } from '../base/service.ts';
import { forgetSnapshot } from '../doors/storage.ts';
import { languageTag } from '../i18n/index.ts';
import { beginAttempt, endAttempt } from './attempt.ts';
import { forgetDrafts } from './draft.ts';
import { readRefusal } from './refusal.ts';

interface SessionState {
  /** Whether a user is signed in. It is `unknown` until the server responds. */
  state: 'unknown' | 'out' | 'in';
  me: Schema<'Me'> | undefined;
  /** Whether the session expired during use, in which case the page asks for the password. */
  interrupted: boolean;
}

export const session = reactive<SessionState>({
  state: 'unknown',
  me: undefined,
  interrupted: false,
});

/** The page to reload when the user changes. */
const homePath = (): string => (location.pathname.startsWith('/doors') ? '/doors' : '/desk');

let token = '';
let renewal: Promise<boolean> | undefined;
let demoSignIn: Promise<boolean> | undefined;
const pendingRequests: (() => void)[] = [];

export const bearer = (): string => token;

/** Requests need a timeout, because on a weak signal they hang instead of failing. */
const TIMEOUT_MS = 30_000;

async function send(
  method: string,
  path: string,
  headers: Readonly<Record<string, string>>,
  body?: unknown,
): Promise<Response> {
  const type: Record<string, string> = body === undefined ? {} : { 'Content-Type': 'application/json' };
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), TIMEOUT_MS);

  try {
    const response = await fetch(`/api/v1/${path}`, {
      method,
      headers: { 'Accept-Language': languageTag(), ...type, ...headers },
      body: body === undefined ? null : JSON.stringify(body),
      // Only the requests in this module send the cookie.
      credentials: 'same-origin',
      redirect: 'error',
      signal: controller.signal,
    });
    // Read the body here, so that the timeout covers it too.
    await response.clone().arrayBuffer();
    noticeClock(response);
    return response;
  } catch {
    throw offline();
  } finally {
    clearTimeout(timer);
  }
}

/** Stores the access token from a response, and loads the account if necessary. */
async function startSession(response: Response): Promise<void> {
  const { access_token: newToken, account } = (await response.json()) as Schema<'Session'>;
  const previousAccount = session.me?.id;
  if (previousAccount !== undefined && previousAccount !== account) {
    // A different user has signed in. Reload, so that none of the previous user's data stays on screen.
    forgetDrafts();
    location.assign(homePath());
    // Never resolve, because pending requests must not be sent as the new user.
    return new Promise(() => undefined);
  }

  token = newToken;
  if (session.me === undefined) await learnWhoIAm();
  session.state = 'in';
  session.interrupted = false;
  for (const retry of pendingRequests.splice(0)) retry();
}

/** Reloads the account and its roles, for example after accepting an invitation. */
export async function learnWhoIAm(): Promise<void> {
  const response = await send('GET', 'me', { Authorization: `Bearer ${token}` });
  if (!response.ok) throw await readRefusal(response);
  session.me = (await response.json()) as Schema<'Me'>;
}

async function refresh(): Promise<boolean> {
  const response = await send('POST', 'sessions/refresh', {
    'Yepiao-Session': 'refresh',
    'Yepiao-Attempt': beginAttempt(),
  });

  // Any other error may come from a proxy after the server consumed the cookie, so the attempt stays pending.
  if (response.ok || response.status === 401) endAttempt();
  if (response.status === 401) return false;
  if (!response.ok) throw await readRefusal(response);

  await startSession(response);
  return true;
}

/**
 * Renews the access token and returns whether the user is still signed in. Tabs share a lock, because using a refresh
 * cookie twice ends the session.
 */
export function renew(): Promise<boolean> {
  const locks = (navigator as { locks?: LockManager }).locks;
  renewal ??= (locks ? locks.request<Promise<boolean>>('yepiao.session', refresh) : refresh()).finally(
    () => (renewal = undefined),
  );
  return renewal;
}

/** Restores the session from an earlier visit, if there is one. */
export async function resume(): Promise<void> {
  if (!(await renew())) session.state = 'out';
}

let passwordListener: ((password: string) => unknown) | undefined;

/** Registers a listener that receives the password after each successful sign-in. */
export function onSignIn(listener: (password: string) => unknown): void {
  passwordListener = listener;
}

export async function signIn(
  login: string,
  password: string,
  proof: Omit<Schema<'SignIn'>, 'login' | 'password'> = {},
): Promise<void> {
  const response = await send('POST', 'sessions', {}, { login, password, ...proof });
  if (!response.ok) throw await readRefusal(response);
  await startSession(response);
  passwordListener?.(password);
}

/** The step that remains after a correct password: entering an SMS or app code, or first registering a phone number. */
export type MissingProof = 'code' | 'phone' | 'app';

export function findMissingProof({ code }: Refused): MissingProof | undefined {
  if (code === 'sign_in_code_required') return 'code';
  if (code === 'authenticator_code_required') return 'app';
  return code === 'phone_required' ? 'phone' : undefined;
}

export async function requestSignInCode(body: Schema<'SignInCodeRequest'>): Promise<Schema<'StaffCodeSent'>> {
  const response = await send('POST', 'sessions/codes', {}, body);
  if (!response.ok) throw await readRefusal(response);
  return (await response.json()) as Schema<'StaffCodeSent'>;
}

/** The console shares its session with `/doors`, whose list shows who has taken part. */
async function forgetLocalData(): Promise<void> {
  forgetDrafts();
  // A browser without IndexedDB holds no list.
  await forgetSnapshot().catch(() => undefined);
}

/**
 * Ends the session, then calls `forget` to clear local data. Throws on failure, so that a user on a shared computer
 * never wrongly believes they have signed out.
 */
export async function signOut(forget: () => void | Promise<void> = forgetLocalData): Promise<void> {
  const close = (): Promise<Response> => send('DELETE', 'sessions/current', { Authorization: `Bearer ${token}` });
  let response = await close();
  // The access token may have expired while the session is still valid.
  if (response.status === 401 && (await renew())) response = await close();
  if (!response.ok && response.status !== 401) throw await readRefusal(response);

  token = '';
  await forget();
  location.assign(homePath());
}

/** Any visitor can expire a demo's sessions by advancing its clock, so the demo signs in again without a password. */
async function resumeDemo(login: string): Promise<boolean> {
  try {
    await signInAs(login);
    return await renew();
  } catch {
    // The password form remains as a fallback.
    return false;
  }
}

/** Resolves once the user has signed in again, prompting for the password if necessary. */
export async function waitForSignIn(): Promise<void> {
  if (service.demo && session.me) {
    demoSignIn ??= resumeDemo(session.me.login).finally(() => (demoSignIn = undefined));
    if (await demoSignIn) return;
  }

  session.interrupted = true;
  return new Promise((resolve) => pendingRequests.push(resolve));
}
