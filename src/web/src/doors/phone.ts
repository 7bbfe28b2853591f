/**
 * The upload queue. Entries are saved on the phone, then uploaded in order. An entry is removed only after the server
 * responds, and the server detects repeats by ID, so a crash can neither lose nor duplicate one.
 */
import { computed, ref, shallowReactive, watch } from 'vue';
import type { Refused } from '../base/api.ts';
import { room } from '../base/figures.ts';
import { asRefused, type Schema } from '../base/query.ts';
import { api } from '../desk/client.ts';
import { resume, session, signOut } from '../desk/session.ts';
import { readWhole } from '../desk/whole.ts';
import type { NamedList } from '../community/lists/list.ts';
import type { Home } from './homes.ts';
import type { Flat } from './stairs.ts';
import {
  addEntry,
  forgetSnapshot,
  setEntryError,
  readAll,
  readPhoto,
  removeEntry,
  saveSnapshot,
  updateSnapshot,
  type ListRound,
  type Report,
  type Round,
  type Snapshot,
  type Tap,
} from './storage.ts';

/** A request that exceeds this timeout is aborted, then retried at the next sync. */
const REQUEST_TIMEOUT_MS = 60_000;
const SYNC_INTERVAL_MS = 15_000;
/** The flats are reloaded at this interval to show colleagues' visits. */
const REFRESH_INTERVAL_MS = 120_000;
const PAGE_SIZE = 200;

export const phone = shallowReactive<{
  snapshot: Snapshot | undefined;
  taps: readonly Tap[];
  problem: Refused | undefined;
  sending: boolean;
}>({
  snapshot: undefined,
  taps: [],
  problem: undefined,
  sending: false,
});

const accountEntries = computed(() => phone.taps.filter(({ account }) => account === phone.snapshot?.account));
export const pendingEntries = computed(() => accountEntries.value.filter(({ refusal }) => !refusal));
export const rejectedEntries = computed(() => accountEntries.value.filter(({ refusal }) => refusal));

export const isSignedOut = computed(() => session.state === 'out' || session.interrupted);
/** Set if she has lost the signal again before she could sign in, and carries on with the stored list. */
export const isSignInPostponed = ref(false);
watch(isSignedOut, () => (isSignInPostponed.value = false));

/** Estimates the server's current time. */
export const now = (): number => Date.now() + (phone.snapshot?.skew ?? 0);

async function reload(): Promise<void> {
  [phone.snapshot, phone.taps] = await readAll();
}

async function eraseEndedRounds(): Promise<void> {
  const isRunning = ({ closesAt }: Round): boolean => !closesAt || now() < Date.parse(closesAt);
  if (phone.snapshot?.rounds.every(isRunning) !== false) return;

  await updateSnapshot((old) => ({ ...old, rounds: old.rounds.filter(isRunning) }));
  await reload();
}

export function withTimeout(): { signal: AbortSignal } {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), REQUEST_TIMEOUT_MS);
  return { signal: controller.signal };
}

/** A request's path parameters and timeout. */
export const toOptions = <Path>(path: Path) => ({ params: { path }, ...withTimeout() });

async function postVisitChange(tap: Extract<Tap, { poll: string }>): Promise<Home> {
  const path = { community: tap.community, poll: tap.poll };
  if ('withdraws' in tap) {
    return api.POST(
      '/api/v1/communities/{community}/polls/{poll}/visits/{visit}/take-back',
      toOptions({ ...path, visit: tap.withdraws }),
    );
  }

  const photo = await readPhoto(tap);
  return api.POST('/api/v1/communities/{community}/polls/{poll}/visits', {
    ...toOptions(path),
    body: { ...tap.visit, ...(photo && { photo }) },
  });
}

/** Uploads an entry and returns a function that applies the response to a snapshot. */
async function post(tap: Tap): Promise<(old: Snapshot) => Snapshot> {
  if ('poll' in tap) {
    const answer = await postVisitChange(tap);
    const update = (round: Round): Round => ({
      ...round,
      doors: round.doors.map((door) => (door.number === answer.number ? answer : door)),
    });
    return (old) => ({ ...old, rounds: old.rounds.map((round) => (round.poll === tap.poll ? update(round) : round)) });
  }

  const { household } = await api.POST('/api/v1/communities/{community}/lists/{list}/lines', {
    ...toOptions({ community: tap.community, list: tap.list }),
    body: tap.line,
  });
  const update = (round: ListRound): ListRound => ({
    ...round,
    households: round.households.map((old) => (old.voter === household.voter ? household : old)),
  });
  return (old) => ({
    ...old,
    lists: (old.lists ?? []).map((round) => (round.list.id === tap.list ? update(round) : round)),
  });
}

/** Whether the server rejected the entry itself. Other errors may be temporary. */
const isPermanentError = ({ status, code }: Refused): boolean =>
  code !== 'busy' && [403, 404, 409, 410, 413, 415, 422].includes(status);

async function uploadEntry(tap: Tap): Promise<void> {
  const undone = 'withdraws' in tap && phone.taps.find((other) => 'visit' in other && other.visit.id === tap.withdraws);
  try {
    await removeEntry(tap, await post(tap));
  } catch (reason) {
    const refused = asRefused(reason);
    if (!isPermanentError(refused)) throw refused;
    // The original visit was rejected, so there is nothing to undo.
    if (undone && refused.status === 404) await Promise.all([removeEntry(undone), removeEntry(tap)]);
    else await setEntryError(tap, refused.message);
  }
  await reload();
}

let readAt = 0;
let isLeaving = false;

/** Loads a community's open consultations, each with the offset between the server's clock and the phone's. */
async function loadConsultations(community: string): Promise<[ListRound, number][]> {
  const { items } = await api.GET('/api/v1/communities/{community}/lists', toOptions({ community }));

  const rounds: [ListRound, number][] = [];
  for (const list of (items as NamedList[]).filter(({ takes_lines }) => takes_lines)) {
    const path = { community, list: list.id };
    const households = await api.GET('/api/v1/communities/{community}/lists/{list}/households', toOptions(path));
    rounds.push([{ community, list, households: households.items }, Date.parse(households.now) - Date.now()]);
  }
  return rounds;
}

/** Loads a poll's homes, with the offset between the server's clock and the phone's. */
async function loadRound(community: string, poll: string, title: string): Promise<[Round, number]> {
  const path = { community, poll };
  const summary = await api.GET('/api/v1/communities/{community}/polls/{poll}/homes/summary', toOptions(path));
  const clockOffset = Date.parse(summary.now) - Date.now();

  const details = await api.GET('/api/v1/public/polls/{poll}', toOptions({ poll }));
  const doors = await readWhole((cursor) => {
    const params = { path, query: { limit: PAGE_SIZE, ...(cursor && { cursor }) } };
    return api.GET('/api/v1/communities/{community}/polls/{poll}/homes', { params, ...withTimeout() });
  });

  const round = {
    ...path,
    title,
    extent: details.extent,
    isPaperOnly: summary.paper_only,
    takesChecks: details.identity_checks !== undefined,
    isOpen: details.state === 'open',
    closesAt: details.meeting?.closes,
    photoRule: summary.photo_rule,
    doors,
    sharedFlats: summary.shared_flats,
  };
  return [round, clockOffset];
}

async function readRounds({ id, name, login }: Schema<'Me'>): Promise<void> {
  const communities = await readWhole(async (cursor) => {
    const page = await api.GET('/api/v1/work', { params: { query: cursor ? { cursor } : {} }, ...withTimeout() });
    return { ...page, items: page.communities };
  });

  const rounds: Round[] = [];
  const lists: ListRound[] = [];
  let skew = 0;
  for (const { community, name: communityName, roles, polls } of communities) {
    if (!roles.some((role) => ['chair', 'member', 'teller', 'canvasser'].includes(role))) continue;

    for (const [round, clockOffset] of roles.some((role) => ['chair', 'member', 'canvasser'].includes(role))
      ? await loadConsultations(community)
      : []) {
      lists.push(round);
      skew = clockOffset;
    }

    for (const { poll, title } of polls.filter(({ state }) => ['announced', 'open'].includes(state))) {
      try {
        const fullTitle = title.includes(communityName) ? title : `${communityName} ${title}`;
        const [round, clockOffset] = await loadRound(community, poll, fullTitle);
        rounds.push(round);
        skew = clockOffset;
      } catch (reason) {
        // A list that she may no longer see must not stay on the phone.
        const { code, status } = asRefused(reason);
        if (code !== 'voters_not_frozen' && status !== 403) throw reason;
      }
    }
  }

  const hasCommittee = communities.every((communityName) => communityName.has_committee);
  if (isLeaving) return;
  await saveSnapshot({ account: id, name, login, skew, loadedAt: Date.now() + skew, rounds, lists, hasCommittee });
  await reload();
}

/** Uploads pending entries, then reloads the flats if they are stale. */
async function uploadAndLoad(): Promise<void> {
  if (session.state === 'unknown') await resume();
  for (let me = session.me; me; me = session.me) {
    const { id } = me;
    const tap = pendingEntries.value.find(({ account }) => account === id);
    if (tap) {
      await uploadEntry(tap);
    } else if (Math.abs(Date.now() - readAt) > REFRESH_INTERVAL_MS) {
      // A refresh that is asked for during the load needs another one.
      readAt = Date.now();
      await readRounds(me);
    } else {
      break;
    }
  }
}

let running: Promise<void> | undefined;

function sync(): Promise<void> {
  // A sync can wait for a password indefinitely, so this must not be part of one.
  eraseEndedRounds().catch((reason: unknown) => (phone.problem = asRefused(reason)));

  phone.sending = true;
  running ??= uploadAndLoad()
    .then(
      () => (phone.problem = undefined),
      (reason: unknown) => {
        readAt = 0;
        phone.problem = asRefused(reason);
      },
    )
    .finally(() => {
      phone.sending = false;
      running = undefined;
    });
  return running;
}

/** Uploads and reloads immediately. */
export function refresh(): void {
  readAt = 0;
  void sync();
}

/** Tries to upload the pending entries, and returns whether the server can now be asked about them. */
export async function catchUp(): Promise<boolean> {
  if (isSignedOut.value) isSignInPostponed.value = false;
  if (pendingEntries.value.length > 0 || !session.me) await sync();
  return pendingEntries.value.length === 0 && session.me !== undefined;
}

/** Signs out and erases the flats. */
export const leave = (): Promise<void> =>
  signOut(() => {
    isLeaving = true;
    return forgetSnapshot();
  });

/** Adds an entry to the upload queue. Throws if the phone cannot store it. */
export async function enqueueEntry(community: string, door: Flat, report: Report, photo?: string): Promise<void> {
  if (!phone.snapshot) throw new Error('a tap without doors');
  await addEntry({ ...report, account: phone.snapshot.account, community, flat: room(door).zh }, photo);
  await reload();
  void sync();
}

/** Retries or discards a rejected entry after the user has read the error. */
export async function resolveRejectedEntry(tap: Tap, decision: 'retry' | 'discard'): Promise<void> {
  await (decision === 'retry' ? setEntryError(tap, '') : removeEntry(tap));
  await reload();
  refresh();
}

/** Loads the stored data and starts background sync. Throws if storage is unavailable. */
export async function startSync(): Promise<void> {
  await reload();
  await eraseEndedRounds();
  addEventListener('online', refresh);
  document.addEventListener('visibilitychange', () => void sync());
  setInterval(() => void ((pendingEntries.value.length > 0 || !document.hidden) && sync()), SYNC_INTERVAL_MS);
  refresh();
}
