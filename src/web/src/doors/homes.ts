/**
 * The server works out each home's state and next action. The phone only guesses them for visits that it has not
 * uploaded yet, and for rows that an older version stored.
 */
import type { Schema } from '../base/query.ts';
import type { VisitChange } from './storage.ts';

export type Home = Schema<'VoterHome'>;
export type Outcome = Schema<'VisitOutcome'>;
/** The details that a canvasser enters about a visit. */
export type Note = Omit<Schema<'NewVisit'>, 'id' | 'number' | 'at'>;
export type Request = Schema<'DoorRequest'>;
type Visit = Schema<'Visit'>;

/** A row as versions up to 0.7.0 stored it. */
export type OldDoor = Omit<Home, 'state' | 'action' | 'marks' | 'delivery' | 'other_flats'> & {
  readonly state: Home['delivery'];
};

export function upgradeDoor(door: Home | OldDoor): Home {
  if ('delivery' in door) return door;

  const hasSlip = door.state === 'handed_over' || door.state === 'sent';
  const slipAction = door.state === 'waiting' ? 'deliver_slip' : 'replace_slip';
  return {
    ...door,
    delivery: door.state,
    state: hasSlip ? 'delivered' : 'waiting',
    action: hasSlip ? 'visit' : slipAction,
    marks: [],
    other_flats: [],
  };
}

/** The outcomes that can be recorded for any home that has yet to take part. */
export const USUAL_OUTCOMES = ['wants_paper', 'away', 'nobody_home', 'declined'] as const;

export const isDone = ({ state }: Home): boolean => state === 'took_part' || state === 'seen_at_box';
export const hasConflict = ({ visits }: Home): boolean => visits.some(({ conflicts }) => conflicts);
export const isDelivery = ({ outcome }: Visit): boolean => ['in_person', 'household', 'letterbox'].includes(outcome);

/** A replacement slip is delivered to the flat even if the owner is away. */
export const needsVisit = ({ away, state }: Request): boolean => !away || state === 'ready';
/** The time by which a visit was promised, or `''`. */
export const findDue = ({ requests }: Home): string => requests?.find(needsVisit)?.due ?? '';

function addVisit(before: Home, visit: Visit): Home {
  const home = { ...before, visits: [...before.visits, visit] };
  const dropRequests = (kind: Request['wants']): Request[] =>
    (home.requests ?? []).filter((request) => request.wants !== kind || !needsVisit(request));

  if (isDelivery(visit)) {
    home.delivery = 'handed_over';
    home.requests = dropRequests('slip');
    if (home.state === 'waiting') home.state = 'delivered';
    if (home.action === 'deliver_slip') home.action = 'visit';
  } else if (visit.outcome === 'wants_paper' && !isDone(home)) {
    home.state = home.wish = 'wants_paper';
    home.action = 'print_paper';
  } else if (visit.outcome === 'declined' && (home.action === 'visit' || home.action === 'remind')) {
    delete home.action;
  } else if (visit.outcome === 'wish_met') {
    delete home.wish;
    home.requests = dropRequests('paper');
  }
  return home;
}

function removeVisit(before: Home, visit: Visit): Home {
  const home = { ...before, visits: before.visits.filter((other) => other !== visit) };

  // If two people reported the delivery, the other report still stands.
  if (isDelivery(visit) && !hasConflict(before)) {
    home.delivery = 'waiting';
    home.action = 'deliver_slip';
    if (home.state === 'delivered') home.state = 'waiting';
  }
  return home;
}

/** Returns the homes roughly as they will be once `visitor`'s pending changes have been uploaded. */
export function applyVisitChanges(
  homes: readonly Home[],
  changes: readonly VisitChange[],
  visitor: { readonly account: string; readonly name: string },
): Home[] {
  const undoneIds = new Set(changes.flatMap((change) => ('withdraws' in change ? [change.withdraws] : [])));
  const visits = changes.flatMap((change) =>
    'visit' in change && !undoneIds.has(change.visit.id) ? [change.visit] : [],
  );
  const details = { by: visitor.account, visitor: visitor.name, has_photo: false, conflicts: false };

  return homes.map((stored) => {
    const added = visits
      .filter(({ id, number }) => number === stored.number && !stored.visits.some((visit) => visit.id === id))
      .map(({ id, outcome, at }) => ({ id, outcome, at, ...details }));
    const undone = stored.visits.filter(({ id }) => undoneIds.has(id));
    return added.reduce(addVisit, undone.reduce(removeVisit, stored));
  });
}
