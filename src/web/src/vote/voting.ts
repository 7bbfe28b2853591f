/**
 * One ballot, from the slip to the receipt: which screen shows, what was chosen, and the order of calls. What is chosen leaves this phone
 * only inside a sealed ballot.
 *
 * The service says whether the voting is open and whether a session is valid. The phone's clock only limits how long a ballot is kept in
 * the tab.
 */
import { reactive } from '@vue/reactivity';
import type { components } from '../api/types.ts';
import { bytes, json, Refused, text } from '../base/api.ts';
import type { Address } from '../base/identity/identity.ts';
import { fullTitleOf } from '../base/poll-title.ts';
import { keepDemoBallot } from '../base/service.ts';
import type { Cast } from '../crypto/ballot/seal.ts';
import { asksOf, isComplete, type Ask, type Choice } from './asks.ts';
import { APART, forgetBallot, forgetReceipt, keep, kept, keptReceipt, keepReceipt, KEPT_FOR, type Counted, type Referred, type SentCode } from './kept.ts';
import { listUsableChecks, listValidChecks, loadOwners, ownsSlip, type Approval, type HeldOwner } from './owners.ts';
import type { Possession } from './work/engine.ts';
import { groupedSerial } from './serial.ts';
import { NotLoaded, Unfit, startMachine } from './work/machine.ts';
import type { Slip } from './slip.ts';

type Schemas = components['schemas'];
export type Poll = Schemas['PublicPoll'];
type Challenge = Schemas['Challenge'];
export type CastSession = Schemas['CastSession'];

/** Where the voter is. */
export type Screen = 'loading' | 'remote' | 'whose' | 'factor' | 'item' | 'review' | 'check' | 'casting' | 'done' | 'trouble';
/** Screens that open over the ballot and leave it as it is. */
export type Aside = 'paper' | 'help' | 'secrecy' | 'denial' | 'notMe' | 'checking' | 'leaving';

/** What keeps the vote from going on. */
export interface Trouble {
  /** The service's code, or one of ours: `no_slip`, `browser`, `differs`, `receipt_false`, `unknown_fate`, `cleared`. */
  readonly code: string;
  readonly refused?: Refused;
  /** Tries again, where that can help. */
  readonly retry?: () => Promise<void>;
  /** A receipt that does not hold. It is kept, because it proves what the service did. */
  readonly evidence?: { readonly tracker: string; readonly receipt: string };
}

const machine = startMachine();

export const state = reactive({
  screen: 'loading' as Screen,
  aside: undefined as Aside | undefined,
  trouble: undefined as Trouble | undefined,
  poll: undefined as Poll | undefined,
  asks: [] as readonly Ask[],
  choices: [] as (Choice | null)[],
  item: 0,
  /** Choices that the last tap took away. They can be had back until the voter chooses again. */
  lost: undefined as readonly (Choice | null)[] | undefined,
  /** The ballot is signed already and was not cast: what is in it can no longer be shown. */
  signed: false,
  /** An answer is looked at again from the review. */
  correcting: false,
  /** Choices of an interrupted ballot were found. */
  resumed: false,
  /** The session that the service opened for this slip. Nobody need be recognised in it yet. */
  session: undefined as CastSession | undefined,
  /** Whether the link came from the service. This outlasts the session, for the receipt. */
  slipless: false,
  /** The slip's flat. A signed ballot can be resumed without a session, so it is kept separately. */
  flat: undefined as Address | undefined,
  /** Whether the voter was recognised. */
  recognised: false,
  /** The voter was recognised, but too long ago: has to be recognised again. */
  tooLate: false,
  /** How the voter chose to be recognised. */
  way: undefined as string | undefined,
  /** The owners whom this phone holds. Unset if the poll accepts no approvals, or the service did not say. */
  owners: undefined as readonly HeldOwner[] | undefined,
  /** Set if the voter was recognised by an approval of this phone. */
  approval: undefined as Approval | undefined,
  /** The code that was sent to the voter's phone. */
  sent: undefined as SentCode | undefined,
  /** Where a real-name service waits for the voter. */
  referred: undefined as Referred | undefined,
  /** The sealed ballot's hash; empty while it is made. */
  hash: '',
  reveal: '',
  /** Which of the four steps of casting is under way. */
  step: 0,
  counted: undefined as Counted | undefined,
});

let slip: Slip | undefined;
/** The session in which the voter was recognised; empty without one. */
let confirmed = '';
/** One-time secret from the SMS check of an owner without a slip of paper. The next session request sends it. */
let release = '';
/** Access token of the service for sending a ballot. */
let token = '';
/** When the token came, by the phone's clock. It is good for ten minutes. */
let tokenCame = 0;
const TOKEN_USED_FOR = 8 * 60_000;
/** A challenge is good for two minutes. */
const CHALLENGE_USED_FOR = 60_000;
/** The signed ballot, from the cast until its receipt. */
let cast: Cast | undefined;
/** Counts the ballots that were sealed: the hash of an older one is ignored. */
let sealing = 0;
let timer = 0;
/** The question that was last on the screen. The review comes after the last. */
let place = 0;

const path = (rest = ''): string => `polls/${slip?.poll ?? ''}${rest && `/${rest}`}`;

/** Keeps the ballot as it is, for a tab that is loaded again. */
export function keepBallot(): void {
  if (!slip || state.screen === 'done') return;
  const { referred, sent } = state;
  keep({ slip, flat: state.flat, choices: cast ? [] : state.choices, place, ...(confirmed && { session: confirmed, approval: state.approval }), ...(referred && { referred }), ...(sent && { sent }), ...(cast && { cast }) });
  clearTimeout(timer);
  timer = window.setTimeout(forgetBallot, KEPT_FOR);
}

/** Notes which question is on the screen, so that a tab that is loaded again goes on there. */
export function keepPlace(): void {
  if (state.screen !== 'item' && state.screen !== 'review') return;
  place = state.screen === 'item' ? state.item : state.asks.length;
  keepBallot();
}

/** Does something that may fail, and shows what failed. */
async function attempt(work: () => Promise<void>, retry: () => Promise<void> = () => attempt(work)): Promise<void> {
  const before = state.screen;
  try {
    state.trouble = undefined;
    await work();
  } catch (reason) {
    stop(reason, async () => {
      state.screen = before;
      await retry();
    });
  }
}

function showTrouble(trouble: Trouble): void {
  state.trouble = trouble;
  state.screen = 'trouble';
}

function stop(reason: unknown, retry?: () => Promise<void>): void {
  // The browser is not to blame, and `first.js` has already offered a reload.
  if (reason instanceof NotLoaded) return;

  if (!(reason instanceof Refused)) return showTrouble({ code: reason instanceof Unfit ? 'differs' : 'browser' });

  const again = reason.status === 0 || reason.status === 429 || reason.status >= 500 || reason.code === 'busy';
  showTrouble({ code: reason.code, refused: reason, ...(again && retry && { retry }) });
}

/** Whether this browser lacks something without which nobody can vote. */
const isTooOld = (): boolean =>
  typeof BigInt !== 'function' || typeof fetch !== 'function' || typeof AbortController !== 'function' || !globalThis.crypto?.getRandomValues || !globalThis.TextEncoder;

/** Opens the page: with the slip of its address, or with what this tab remembers. */
export async function start(poll: string | undefined, fresh: Slip | undefined): Promise<void> {
  if (isTooOld()) {
    stop(undefined);
    return loadPoll(poll);
  }
  const counted = poll === undefined ? undefined : keptReceipt(poll);
  if (!fresh && counted) {
    state.counted = counted;
    state.screen = 'done';
    return loadPoll(poll);
  }
  const old = poll === undefined ? undefined : kept(poll);
  // With another slip the interrupted ballot is not continued.
  const same = old && (!fresh || old.slip.credential === fresh.credential) ? old : undefined;
  slip = fresh ?? same?.slip;
  if (!slip) {
    showTrouble({ code: 'no_slip' });
    return loadPoll(poll);
  }
  forgetReceipt();
  confirmed = same?.session ?? '';
  state.approval = same?.approval;
  state.referred = same?.referred;
  state.sent = same?.sent;
  state.flat = same?.flat;
  cast = same?.cast;
  place = same?.place ?? 0;
  const choices = same?.choices ?? [];
  // They must survive another reload, in case this one fails.
  state.choices = [...choices];
  keepBallot();
  await attempt(() => open(choices));
}

/** Without a slip, for an owner who was sent the serial alone. */
export function startRemote(): void {
  if (isTooOld()) stop(undefined);
  else state.screen = 'remote';
}

/** Goes on with the slip that the service released to such an owner. The poll's address replaces the page's, so that the tab can be loaded again. */
export async function startReleased(released: Slip, secret: string): Promise<void> {
  release = secret;
  history.replaceState(history.state, '', `/v/${released.poll}`);
  await start(released.poll, released);
}

/** Loads what is voted on and who helps, for a page on which nobody can vote. Without an answer the page shows its own words alone. */
async function loadPoll(poll: string | undefined): Promise<void> {
  if (poll !== undefined && typeof fetch === 'function') state.poll = await json<Poll>(`polls/${poll}`).catch(() => undefined);
}

async function open(choices: readonly (Choice | null)[]): Promise<void> {
  state.screen = 'loading';
  // All at once, with the worker's code: over a slow line each question in turn costs the voter half a second.
  void machine('forget').catch(() => undefined);
  const files = Promise.all([bytes(path('opening/election.json')), bytes(path('opening/opening.json'))]);
  const challenge = fetchChallenge();
  // What is wrong with them is said below, after what is wrong with the poll.
  Promise.all([files, challenge]).catch(() => undefined);
  const asked = Date.now();
  state.poll = await json<Poll>(path());
  if (state.poll.state === 'cancelled') throw new Refused('poll_cancelled', '', 409);
  // If this fails, the screen for the second factor asks again.
  const owners = refreshOwners().catch(() => undefined);
  const [election, opening] = await files.catch((reason: unknown) => {
    // Before the opening there are no such files: the voting has not begun.
    throw reason instanceof Refused && reason.status === 404 ? new Refused('not_open_yet', '', 409) : reason;
  });
  const { poll, credential } = slip as Slip;
  const { questions } = await machine('prepare', { poll, election, opening, credential });
  const asks = asksOf(questions, state.poll.items, state.poll.struck);
  if (!asks) throw new Unfit();
  state.asks = asks;
  const fits = choices.length === asks.length && choices.every((choice, index) => choice === null || isComplete(asks[index] as Ask, choice));
  state.choices = fits ? [...choices] : asks.map(() => null);
  state.resumed = fits && choices.some((choice) => choice !== null);
  if (cast) {
    // It may have arrived before this tab was loaded again.
    const found = await findReceipt(cast);
    return found ? acceptReceipt(cast, found) : sendBallot();
  }
  await openSession(Date.now() - asked < CHALLENGE_USED_FOR ? challenge : undefined);
  state.recognised = confirmed !== '' && (await renewToken());
  state.tooLate = confirmed !== '' && !state.recognised;
  await owners;
  if (!state.recognised) {
    confirmed = '';
    state.approval = undefined;
    await confirmByApproval(state.owners ?? []).catch(() => undefined);
  }
  if (!state.recognised && state.referred) await resumeReferral(state.referred);
  keepBallot();
  state.screen = 'whose';
  void machine('warmUp');
}

/** For a tab that was loaded again while the voter was at a real-name service. */
async function resumeReferral(referred: Referred): Promise<void> {
  const refusal = await fetchToken(referred.session);
  if (!refusal) {
    confirmed = referred.session;
    state.recognised = true;
  }
  // The real-name service has not answered yet, or found somebody else: its screen says which when the voter gets there.
  if (refusal?.code === 'not_recognised' || refusal?.code === 'another_person') state.way = 'official';
  else state.referred = undefined;
}

/** Opens a session with the slip. Refused at once where no ballot of this voter would be accepted, so that nobody fills one in for nothing. */
async function openSession(challenge?: Promise<Challenge>): Promise<void> {
  const body = { ...(await provePossession(challenge)), serial: slip?.serial, ...(release && { release }) };
  state.session = await json<CastSession>(path('cast-sessions'), { body });
  const { building, stair, room } = state.session.voter;
  state.flat = { building, stair, room };
  if (release !== '') [confirmed, release] = [state.session.session, ''];
  if (state.session.hindrance === 'owner_unknown' && state.session.is_owner_change_pending) throw new Refused('owner_change_pending', '', 409);
  if (state.session.hindrance !== undefined) throw new Refused(state.session.hindrance, '', 409);
  // A link that the service gave has no levels, because only the registered phone can confirm it.
  state.slipless = state.session.levels.length === 0;
  if (state.slipless && state.poll?.identity_checks === undefined) throw new Refused('nobody_confirms', '', 409);
}

const fetchChallenge = (): Promise<Challenge> => json(path('challenges'), { body: {} });

/** Proves, with a new challenge of the service, that this phone has the slip's credential. */
async function provePossession(challenge = fetchChallenge()): Promise<Possession> {
  const { nonce } = await challenge;
  return machine('prove', location.origin, nonce);
}

function takeToken(own: Schemas['CastToken']): void {
  token = own.access_token;
  tokenCame = Date.now();
}

/** Gets a token for a session, or returns the refusal if nobody was recognised in it. */
async function fetchToken(of: string): Promise<Refused | undefined> {
  try {
    const body = { ...(await provePossession()), session: of };
    takeToken(await json<Schemas['CastToken']>(path('cast-sessions/token'), { body }));
    return undefined;
  } catch (reason) {
    if (reason instanceof Refused && ['not_recognised', 'another_person', 'cast_session_ended'].includes(reason.code)) return reason;
    throw reason;
  }
}

/** Gets another token for the confirmed session; false if that has ended. */
const renewToken = async (): Promise<boolean> => !(await fetchToken(confirmed));

/** Leaves the first screen: for the second factor, or for where the voter was if they are recognised already. */
export function startBallot(): void {
  const open = state.choices.indexOf(null);
  const next = open === -1 ? place : Math.min(open, place);
  state.item = Math.min(next, state.asks.length - 1);
  if (!state.recognised) state.screen = 'factor';
  else if (state.signed) state.screen = 'review';
  else if (next < state.asks.length) state.screen = 'item';
  else review();
}

/** Posts to the session. If it has ended meanwhile a new one replaces it, which takes the same codes. */
async function askSession<T>(rest: string, more: object = {}, route = `cast-sessions/${rest}`): Promise<T> {
  const post = (): Promise<T> => json<T>(path(route), { body: { session: state.session?.session, ...more } });
  try {
    return await post();
  } catch (reason) {
    if (!(reason instanceof Refused) || reason.code !== 'cast_session_ended') throw reason;
  }
  try {
    await openSession();
  } catch (reason) {
    // The voting may have ended, or somebody else may have voted with this slip.
    if (!(reason instanceof Refused) || reason.status !== 0) stop(reason);
    throw reason;
  }
  return post();
}

/** Asks the staff to bring a paper ballot. It needs no second factor: whoever gets no code is the one who needs paper. */
export async function requestPaper(): Promise<Schemas['CreatedOwnRequest']> {
  const created = await askSession<Schemas['CreatedOwnRequest']>('', { way: 'paper' }, 'voter-requests/own');
  if (state.session) state.session.paper_requested = !state.session.counts;
  return created;
}

/** Sends a code by SMS to the voter's phone. If one was sent a moment ago it is still good: then only the time to wait is noted. */
export async function sendCode(): Promise<void> {
  try {
    const { phone, wait_seconds } = await askSession<Schemas['CastCodeSent']>('code');
    state.sent = { phone, again: Date.now() + 1000 * (wait_seconds + APART) };
  } catch (reason) {
    if (!(reason instanceof Refused) || reason.code !== 'code_too_soon') throw reason;
    // More than a minute: there were ten today, and none is on its way.
    const phone = reason.wait > APART ? '' : (state.sent?.phone ?? '');
    state.sent = { phone, again: Date.now() + 1000 * Math.max(1, reason.wait) };
  }
  keepBallot();
}

/** Confirms the session by what the voter typed: any code that was sent and is still good, or the last characters of the ID number. */
export async function confirm(level: 'sms' | 'digits', typed: string): Promise<void> {
  takeToken(await askSession<Schemas['CastToken']>('confirm', { level, typed }));
  continueRecognised(state.session?.session ?? '');
}

/** Lists the owners on this phone whose slip this is. Its flat is not known until voting opens, so then it lists all. */
export function listSlipOwners(): HeldOwner[] {
  const voter = state.session?.voter;
  return state.owners?.filter((owner) => !voter || ownsSlip(owner, voter)) ?? [];
}

/** Reads whom this phone holds. A voter who is being asked for the second factor goes on if one of them is approved. */
export async function refreshOwners(): Promise<void> {
  if (state.poll?.identity_checks === undefined) return;
  const owners = await loadOwners(state.poll.community);
  if (state.screen === 'factor' && !state.recognised) await confirmByApproval(owners);
  state.owners = owners;
  if (state.screen === 'factor' && state.recognised) continueRecognised(confirmed);
}

/** Tries one owner at a time, because the service does not say whose approval it accepted or refused. */
async function confirmByApproval(owners: readonly HeldOwner[]): Promise<void> {
  for (const owner of owners.filter((held) => listValidChecks(held).length > 0)) {
    try {
      takeToken(await askSession<Schemas['CastToken']>('check', { passes: [owner.secret] }));
    } catch (reason) {
      if (!(reason instanceof Refused) || ![403, 409].includes(reason.status)) throw reason;
      if (reason.code !== 'check_missing') owner.refusal = reason;
      continue;
    }
    confirmed = state.session?.session ?? '';
    state.approval = { name: owner.name, checks: listUsableChecks(owner, slip?.poll ?? '') };
    state.recognised = true;
    state.tooLate = false;
    return;
  }
}

/** Goes on if a witness or a real-name service has confirmed the session by now; otherwise returns the refusal. */
export async function checkConfirmation(of = state.session?.session ?? ''): Promise<Refused | undefined> {
  const refusal = await fetchToken(of);
  // A voter who went back meanwhile stays on that screen.
  if (!refusal && state.screen === 'factor') continueRecognised(of);
  else if (refusal?.code === 'cast_session_ended') await restartSession();
  return refusal;
}

/** Gets the address of a real-name service for this voter. It is kept for a tab that is loaded again on the way back. */
export async function startReferral(): Promise<void> {
  const own = state.session?.session ?? '';
  const { address } = await json<Schemas['RealNameLink']>(path('cast-sessions/official'), { body: { session: own } });
  state.referred = { session: own, address };
  keepBallot();
}

/** Forgets a referral that failed, so that the voter can start another one. */
export function dropReferral(): void {
  state.referred = undefined;
  keepBallot();
}

/** Replaces a session that ended before anybody confirmed it, and shows what fails. */
const restartSession = (): Promise<void> =>
  attempt(async () => {
    state.screen = 'loading';
    await replaceSession();
  });

/** Goes on with a session in which the voter was recognised: to the open question, or to the review. Only the voter's own tap casts. */
function continueRecognised(session: string): void {
  confirmed = session;
  state.referred = state.sent = undefined;
  state.recognised = true;
  state.tooLate = false;
  keepBallot();
  const open = state.choices.findIndex((choice) => choice === null);
  state.signed = cast !== undefined;
  if (state.signed) state.screen = 'review';
  else if (open === -1) review();
  else {
    state.item = open;
    state.screen = 'item';
  }
}

/** Everything is shown once more, and sealed meanwhile: the hash has to stand there before anybody casts. */
export function review(): void {
  state.correcting = false;
  state.screen = 'review';
  state.hash = '';
  const own = (sealing += 1);
  const choices = state.choices.map((choice) => (Array.isArray(choice) ? [...choice] : choice)) as Choice[];
  machine('seal', choices).then(
    (hash) => {
      if (own === sealing) state.hash = hash;
    },
    (reason: unknown) => stop(reason),
  );
}

/** Gives up the sealed ballot and shows the choices and randomness in it, so that it can be checked. */
export async function check(): Promise<void> {
  if (state.hash === '') return;
  await attempt(async () => {
    state.reveal = await machine('check');
    state.screen = 'check';
  });
}

/** Gives up a ballot that was signed and not cast, and begins with the first question. */
export function fillInAgain(): void {
  cast = undefined;
  state.signed = false;
  state.choices = state.asks.map(() => null);
  state.item = 0;
  state.screen = 'item';
  keepBallot();
}

/** Signs the ballot and sends it. A second tap does nothing. */
export async function castBallot(): Promise<void> {
  if (state.screen !== 'review' || (state.hash === '' && !cast)) return;
  state.screen = 'casting';
  state.step = 0;
  await attempt(async () => {
    const age = Date.now() - tokenCame;
    // Whoever has to be recognised again sees the choices once more before they are cast. So nothing is signed before that is known.
    if ((age < 0 || age > TOKEN_USED_FOR) && !(await renewToken())) return replaceSession();
    cast ??= await machine('sign');
    state.signed = false;
    // From here on nobody can read what was chosen, also not in this tab.
    state.choices = [];
    keepBallot();
    await sendBallot();
  });
}

/** Sends the signed ballot. After any failure it is looked up in the log before it is sent again; the same ballot counts once. */
async function sendBallot(): Promise<void> {
  const own = cast as Cast;
  state.screen = 'casting';
  state.step = 1;
  try {
    if (token === '' && !(confirmed !== '' && (await renewToken()))) return replaceSession();
    await acceptReceipt(own, await postBallot(own));
  } catch (reason) {
    if (!(reason instanceof Refused)) return stop(reason);
    // It may be in the log all the same: the answer was lost on its way, or another attempt was faster.
    const found = await findReceipt(own).catch(() => undefined);
    if (found) return acceptReceipt(own, found);
    if (reason.code === 'cast_session_ended') {
      token = '';
      if (confirmed !== '' && (await renewToken().catch(() => false))) return attempt(sendBallot, sendBallot);
      return replaceSession();
    }
    const retry = (): Promise<void> => attempt(sendBallot, sendBallot);
    // In flight: an earlier attempt has arrived and is still being checked.
    const isBusy = reason.status === 429 || (reason.status >= 500 && reason.code !== 'restored') || reason.code === 'cast_in_flight';
    if (reason.status === 0) showTrouble({ code: 'unknown_fate', refused: reason, retry });
    else if (isBusy) showTrouble({ code: 'sending_busy', refused: reason, retry });
    else stop(reason, retry);
  }
}

const postBallot = ({ ballot, hints }: Cast): Promise<Schemas['Receipt']> => json(path('ballots'), { body: { ballot, hints }, token, patience: 60_000 });

/** The receipt of a ballot, if it is in the log. */
async function findReceipt({ tracker }: Cast): Promise<Schemas['Receipt'] | undefined> {
  try {
    return await json<Schemas['Receipt']>(path(`receipts/${tracker.replace(/\+/g, '-').replace(/\//g, '_')}`));
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 404) return undefined;
    throw reason;
  }
}

/** Replaces a session that has ended, and asks for the second factor again. A signed ballot is kept. */
async function replaceSession(): Promise<void> {
  state.tooLate = confirmed !== '';
  confirmed = '';
  state.recognised = false;
  state.referred = state.approval = undefined;
  await openSession();
  state.screen = 'factor';
}

/** Checks a receipt against the service's keys and its log. Only then does the page say that the ballot counts. */
async function acceptReceipt({ tracker }: Cast, { receipt }: Schemas['Receipt']): Promise<void> {
  state.step = 2;
  const poll = (slip as Slip).poll;
  let promise;
  try {
    promise = await machine('verify', { receipt, tracker });
  } catch {
    return showTrouble({ code: 'receipt_false', evidence: { tracker, receipt } });
  }
  state.step = 3;
  let seen = false;
  try {
    const checkpoint = await text(path('log/checkpoint'));
    const size = Number(checkpoint.split('\n')[1]);
    const { proof } = await json<{ proof: string[] }>(path(`log/inclusion?index=${promise.index}&size=${size}`));
    await machine('verify', { receipt, tracker, log: { checkpoint, proof } });
    seen = true;
  } catch (reason) {
    if (reason instanceof Unfit) return showTrouble({ code: 'receipt_false', evidence: { tracker, receipt } });
    // Without a connection the promise stands all the same; it can be looked up later.
  }
  state.counted = { poll, flat: state.flat, tracker, receipt, time: promise.time, seen, about: state.poll ? fullTitleOf(state.poll) : '' };
  state.screen = 'done';
  state.trouble = undefined;
  keepReceipt(state.counted);
  keepDemoBallot(tracker);
  forgetSecrets();
}

function forgetSecrets(): void {
  clearTimeout(timer);
  cast = slip = undefined;
  confirmed = token = release = '';
  state.choices = [];
  state.reveal = state.hash = '';
  state.session = state.flat = state.way = state.referred = state.sent = state.lost = state.owners = state.approval = undefined;
  void machine('forget').catch(() => undefined);
}

/** Removes everything of this ballot from the phone, the slip too. */
export function leave(): void {
  forgetBallot();
  forgetReceipt();
  forgetSecrets();
  state.aside = undefined;
  showTrouble({ code: 'cleared' });
}

export const slipSerial = (): string => slip?.serial ?? '';

/** The serial of the slip, for a witness. */
export const serialShown = (): string => groupedSerial(slipSerial());

/** Goes one step back within the page; false if there is none. */
export function back(): boolean {
  if (state.aside) {
    state.aside = undefined;
    return true;
  }
  switch (state.screen) {
    case 'factor':
      state.screen = 'whose';
      return !cast;
    case 'item':
      if (state.correcting) review();
      else if (state.item > 0) state.item -= 1;
      else state.screen = 'whose';
      return true;
    case 'review':
      if (state.signed) {
        state.screen = 'whose';
        return true;
      }
      sealing += 1;
      state.item = state.asks.length - 1;
      state.screen = 'item';
      return true;
    case 'check':
      state.reveal = '';
      review();
      return true;
    case 'casting':
      // The ballot was sent and cannot be recalled.
      return true;
    default:
      return false;
  }
}
