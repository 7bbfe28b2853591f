/** Follows the tour's progress, which the server works out from its database (`src/cli/demo/tour/report.rs`). */
import { shallowReactive } from 'vue';
import { fetchDemo } from '../base/demo.ts';
import type { ClaimedIdentity } from '../base/identity/identity.ts';
import { asRefused } from '../base/query.ts';
import { keepDemoBallot } from '../base/service.ts';
import { tourPage } from '../base/tour.ts';
import { forgetTour, noteRun } from './cleanup.ts';

export type Position =
  | 'start'
  | 'choose_flat'
  | 'register'
  | 'registered'
  | 'approve'
  | 'nominate'
  | 'nominated'
  | 'review'
  | 'drawing'
  | 'published'
  | 'vote'
  | 'voted'
  | 'verify'
  | 'stopped';

export interface Slip {
  readonly room: string;
  readonly url: string;
  readonly days_later: number;
}

export interface Election {
  readonly community: string;
  readonly poll: string;
  readonly visitor: ClaimedIdentity;
  /** The name under which the visitor stands for election. */
  readonly nominee: string | null;
  readonly slip: Slip | null;
  readonly tracker: string | null;
  readonly neighbours: { readonly voted: number; readonly expected: number };
}

export interface Report {
  readonly position: Position;
  readonly election: Election | null;
  readonly is_busy: boolean;
  /** Whether the roll is the visitor's own. */
  readonly is_private: boolean;
  /** Whether phones can reach the tour. */
  readonly is_shared: boolean;
  /** Whether this is the computer that runs the tour. */
  readonly can_upload: boolean;
  readonly failure: string | null;
}

export type Order = { order: 'sample' | 'advance' | 'restart' } | { order: 'own'; owner: number };

export const tour = shallowReactive<{ report: Report | undefined; hasEnded: boolean }>({
  report: undefined,
  hasEnded: false,
});

const IDLE_INTERVAL_MS = 1000;
const BUSY_INTERVAL_MS = 250;
/** Requests also fail while the tour starts over, so it counts as ended only after this many failures in a row. */
const MAX_FAILURES = 20;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

let requestCount = 0;
let newestAnswered = 0;

async function loadReport(): Promise<Report> {
  const request = (requestCount += 1);
  const response = await fetchDemo('tour');
  const report = (await response.json()) as Report;
  // A slow response must not take the tour back a step.
  if (request < newestAnswered) return report;
  newestAnswered = request;

  const { election } = report;
  await noteRun(response.headers.get('yepiao-tour') ?? '', election ? [election.community, election.poll] : []);
  // The visitor may have voted on her phone.
  if (election?.tracker) keepDemoBallot(election.tracker);
  tour.report = report;
  tour.hasEnded = false;
  return report;
}

/** Waits until the simulated people have finished their work. */
export async function waitUntilIdle(): Promise<Report> {
  for (let failures = 0; ; await pause(BUSY_INTERVAL_MS)) {
    try {
      const report = await loadReport();
      if (!report.is_busy) return report;
      failures = 0;
    } catch (reason) {
      if ((failures += 1) > 4 * MAX_FAILURES) throw reason;
    }
  }
}

/** Sends an order, and waits until it has been carried out. */
export async function order(body: Order): Promise<Report> {
  await fetchDemo('tour/orders', body);
  return waitUntilIdle();
}

let isFollowing = false;

/** Keeps the report up to date, because the visitor may also act in another tab or on her phone. */
export async function followTour(): Promise<void> {
  if (isFollowing) return;
  isFollowing = true;

  for (let failures = 0; ; await pause(failures > 0 ? 2 * BUSY_INTERVAL_MS : IDLE_INTERVAL_MS)) {
    try {
      await loadReport();
      tourPage.isGuest = false;
      failures = 0;
    } catch (reason) {
      tourPage.isGuest ||= asRefused(reason).code === 'tour_is_private';
      // Another kind of service may have taken the port.
      failures = ['offline', 'not_found'].includes(asRefused(reason).code) ? failures + 1 : 0;

      // A phone may only have lost its signal, and must keep its drafts.
      if (failures === MAX_FAILURES && tour.report?.can_upload) {
        tour.hasEnded = true;
        await forgetTour();
      }
      // A new tour may still start at this address, unless something else has.
      if (tour.hasEnded && asRefused(reason).code === 'not_found') return;
    }
  }
}
