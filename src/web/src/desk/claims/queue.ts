/** The review queue. The server reads every registration to build it, so the page updates its own copy. */
import type { Schema } from '../../base/query.ts';
import type { Claim, Details } from './claims.ts';

export type Queue = Schema<'ClaimQueue'>;
export type Entry = Schema<'QueueEntry'>;

export const PARTS = ['in_review', 'live_checks', 'rejected'] as const;
export type Part = (typeof PARTS)[number];

/** Where a decision takes a registration. `confirmed` enrols no phone. */
export type Outcome = 'enrolled' | 'confirmed' | 'live_checks' | 'rejected';

export function findOutcomeOfApproval({ enrolment }: Details): Outcome {
  if (!enrolment || enrolment.photo_hidden) return 'confirmed';
  return enrolment.photo && enrolment.is_photo_enough ? 'enrolled' : 'live_checks';
}

export const findPart = (queue: Queue, number: string): Part | undefined =>
  PARTS.find((part) => queue[part].items.some(({ claim }) => claim.number === number));

export const findEntry = (queue: Queue, number: string): Entry | undefined =>
  PARTS.flatMap((part) => queue[part].items).find(({ claim }) => claim.number === number);

export function applyOutcome(queue: Queue, claim: Claim, outcome: Outcome): Queue {
  const from = findPart(queue, claim.number);
  const entry = findEntry(queue, claim.number);
  const updated = { ...queue, enrolled_count: queue.enrolled_count + (outcome === 'enrolled' ? 1 : 0) };
  if (!from || !entry) return updated;

  updated[from] = { items: queue[from].items.filter((other) => other !== entry), count: queue[from].count - 1 };
  if (outcome === 'live_checks' || outcome === 'rejected')
    updated[outcome] = { items: [...updated[outcome].items, entry], count: updated[outcome].count + 1 };
  return updated;
}

/** Lists a registration's neighbours in the order in which they come up: those below it, then those that were skipped. */
export function listFollowing(queue: Queue, number: string): Entry[] {
  const part = findPart(queue, number);
  const items = part ? queue[part].items : [];
  const index = items.findIndex(({ claim }) => claim.number === number);
  return [...items.slice(index + 1), ...items.slice(0, index)];
}
