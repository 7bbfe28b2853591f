/**
 * Taps go to the phone's disk first, and from there to the service, in their order. A tap is removed only after the
 * service has answered, and the service knows a repeated one by its id. So none is lost or doubled, whenever the phone
 * dies.
 */
import { computed, shallowReactive } from 'vue';
import type { Refused } from '../base/api.ts';
import { asRefused, type Schema } from '../base/asked.ts';
import { room } from '../base/figures.ts';
import { api, read } from '../desk/client.ts';
import { resume, session } from '../desk/session.ts';
import { readWhole } from '../desk/whole.ts';
import type { NamedList } from '../estate/lists/list.ts';
import type { Flat } from './doors.ts';
import {
  addTap,
  markTap,
  readAll,
  readPhoto,
  removeTap,
  saveSnapshot,
  type ListRound,
  type Report,
  type Round,
  type Snapshot,
  type Tap,
} from './storage.ts';

/** Milliseconds until a request is given up, and until the next attempt. */
const [PATIENCE, PAUSE] = [60_000, 15_000];
/** The doors are read again after so many milliseconds, to show what colleagues did. */
const FRESH = 120_000;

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

const own = computed(() => phone.taps.filter(({ account }) => account === phone.snapshot?.account));
export const waitingTaps = computed(() => own.value.filter(({ refusal }) => !refusal));
export const refusedTaps = computed(() => own.value.filter(({ refusal }) => refusal));

/** The service's time, as well as the phone knows it. */
export const now = (): number => Date.now() + (phone.snapshot?.skew ?? 0);

async function reload(): Promise<void> {
  [phone.snapshot, phone.taps] = await readAll();
}

function limit(): { signal: AbortSignal } {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), PATIENCE);
  return { signal: controller.signal };
}

async function postDeed(tap: Extract<Tap, { poll: string }>): Promise<Schema<'Door'>> {
  const path = { community: tap.community, poll: tap.poll };
  if ('withdraws' in tap) {
    return read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/visits/{visit}/take-back', {
        params: { path: { ...path, visit: tap.withdraws } },
        ...limit(),
      }),
    );
  }
  const photo = await readPhoto(tap);
  return read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/visits', {
      params: { path },
      body: { ...tap.visit, ...(photo && { photo }) },
      ...limit(),
    }),
  );
}

/** Sends a tap. Returns what puts the service's answer into a snapshot. */
async function post(tap: Tap): Promise<(old: Snapshot) => Snapshot> {
  if ('poll' in tap) {
    const answer = await postDeed(tap);
    const update = (round: Round): Round => ({
      ...round,
      doors: round.doors.map((door) => (door.number === answer.number ? answer : door)),
    });
    return (old) => ({ ...old, rounds: old.rounds.map((round) => (round.poll === tap.poll ? update(round) : round)) });
  }
  const params = { path: { community: tap.community, list: tap.list } };
  const { household } = await read(
    api.POST('/api/v1/communities/{community}/lists/{list}/lines', { params, body: tap.line, ...limit() }),
  );
  const update = (round: ListRound): ListRound => ({
    ...round,
    households: round.households.map((old) => (old.voter === household.voter ? household : old)),
  });
  return (old) => ({
    ...old,
    lists: (old.lists ?? []).map((round) => (round.list.id === tap.list ? update(round) : round)),
  });
}

/** Whether the service has judged the tap itself. Anything else may pass by itself. */
const isFinal = ({ status, code }: Refused): boolean =>
  code !== 'busy' && [403, 404, 409, 410, 413, 415, 422].includes(status);

async function sendTap(tap: Tap): Promise<void> {
  const undone = 'withdraws' in tap && phone.taps.find((other) => 'visit' in other && other.visit.id === tap.withdraws);
  try {
    await removeTap(tap, await post(tap));
  } catch (reason) {
    const refused = asRefused(reason);
    if (!isFinal(refused)) throw refused;
    // The visit was refused, so there is nothing to take back.
    if (undone && refused.status === 404) await Promise.all([removeTap(undone), removeTap(tap)]);
    else await markTap(tap, refused.message);
  }
  await reload();
}

let readAt = 0;

/** The lists of an estate that take lines, each with the service's lead over the phone's clock. */
async function readLists(community: string): Promise<[ListRound, number][]> {
  const { items } = await read(
    api.GET('/api/v1/communities/{community}/lists', { params: { path: { community } }, ...limit() }),
  );
  const rounds: [ListRound, number][] = [];
  for (const list of (items as NamedList[]).filter(({ takes_lines }) => takes_lines)) {
    const params = { path: { community, list: list.id } };
    const households = await read(
      api.GET('/api/v1/communities/{community}/lists/{list}/households', { params, ...limit() }),
    );
    rounds.push([{ community, list, households: households.items }, Date.parse(households.now) - Date.now()]);
  }
  return rounds;
}

async function readRounds({ id, name, login }: Schema<'Me'>): Promise<void> {
  const communities = await readWhole(async (cursor) => {
    const page = await read(api.GET('/api/v1/work', { params: { query: cursor ? { cursor } : {} }, ...limit() }));
    return { ...page, items: page.communities };
  });
  const rounds: Round[] = [];
  const lists: ListRound[] = [];
  let skew = 0;
  for (const { community, name: estate, roles, polls } of communities) {
    if (!roles.some((role) => ['chair', 'member', 'teller', 'canvasser'].includes(role))) continue;
    for (const [round, lead] of roles.some((role) => ['chair', 'member', 'canvasser'].includes(role))
      ? await readLists(community)
      : []) {
      lists.push(round);
      skew = lead;
    }
    for (const { poll, title } of polls.filter(({ state }) => ['announced', 'open', 'closed'].includes(state))) {
      try {
        const list = await read(
          api.GET('/api/v1/communities/{community}/polls/{poll}/doors', {
            params: { path: { community, poll } },
            ...limit(),
          }),
        );
        skew = Date.parse(list.now) - Date.now();
        const { extent, identity_checks: checkCount } = await read(
          api.GET('/api/v1/public/polls/{poll}', { params: { path: { poll } }, ...limit() }),
        );
        rounds.push({
          community,
          poll,
          title: title.includes(estate) ? title : `${estate} ${title}`,
          extent,
          photoRule: list.photo_rule,
          isPaperOnly: list.paper_only === true,
          mayBeWitness: Boolean(checkCount) && roles.some((role) => ['teller', 'canvasser'].includes(role)),
          doors: list.doors,
        });
      } catch (reason) {
        if (asRefused(reason).code !== 'voters_not_frozen') throw reason;
      }
    }
  }
  const hasCommittee = communities.every((estate) => estate.has_committee);
  await saveSnapshot({ account: id, name, login, skew, rounds, lists, hasCommittee });
  readAt = Date.now();
  await reload();
}

/** Sends what waits, and reads the doors again if they are stale. */
async function sync(): Promise<void> {
  if (phone.sending) return;
  phone.sending = true;
  try {
    if (session.state === 'unknown') await resume();
    for (let me = session.me; me; me = session.me) {
      const { id } = me;
      const tap = waitingTaps.value.find(({ account }) => account === id);
      if (tap) await sendTap(tap);
      else if (Math.abs(Date.now() - readAt) > FRESH) await readRounds(me);
      else break;
    }
    phone.problem = undefined;
  } catch (reason) {
    phone.problem = asRefused(reason);
  } finally {
    phone.sending = false;
  }
}

/** Sends and reads at once. */
export function refresh(): void {
  readAt = 0;
  void sync();
}

/** Keeps a tap. Throws if the phone cannot store it. */
export async function keepTap(community: string, door: Flat, report: Report, photo?: string): Promise<void> {
  if (!phone.snapshot) throw new Error('a tap without doors');
  await addTap({ ...report, account: phone.snapshot.account, community, flat: room(door).zh }, photo);
  await reload();
  void sync();
}

/** A person has read why a tap was refused. */
export async function settleTap(tap: Tap, decision: 'retry' | 'discard'): Promise<void> {
  await (decision === 'retry' ? markTap(tap, '') : removeTap(tap));
  await reload();
  refresh();
}

/** Shows what the phone has, and sends from then on whenever it can. Throws if the browser stores nothing. */
export async function startPhone(): Promise<void> {
  await reload();
  addEventListener('online', refresh);
  document.addEventListener('visibilitychange', () => void sync());
  setInterval(() => void ((waitingTaps.value.length > 0 || !document.hidden) && sync()), PAUSE);
  refresh();
}
