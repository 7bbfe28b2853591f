/** Applies pending changes to flats, works out their status, and groups them by stairwell and floor. */
import type { Schema } from '../base/query.ts';
import { readFloor } from '../base/spelling.ts';
import type { VisitChange } from './storage.ts';

export type Door = Schema<'Door'>;
export type Flat = Pick<Door, 'building' | 'stair' | 'room'>;
export type Outcome = Schema<'VisitOutcome'>;
/** The details that a canvasser enters about a visit. */
export type Note = Omit<Schema<'NewVisit'>, 'id' | 'number' | 'at'>;
export type Request = Schema<'DoorRequest'>;
/** Statuses that need attention after the first delivery round. */
const FOLLOW_UP_STATUSES = [
  'conflict',
  'slip_lost',
  'slip_awaited',
  'wants_paper',
  'wants_help',
  'come_back',
  'away',
] as const;
export type Status =
  (typeof FOLLOW_UP_STATUSES)[number] | 'nobody_home' | 'refused' | 'delivered' | 'sent' | 'no_slip' | 'waiting';

const isDelivery = ({ outcome }: { outcome: Outcome }): boolean =>
  ['in_person', 'household', 'letterbox'].includes(outcome);

/** Whether a request needs a visit. A replacement slip is delivered to the flat even if the owner is away. */
export const needsVisit = ({ away, state }: Request): boolean => !away || state === 'ready';
export const findRequest = ({ requests = [] }: Door, wants: Request['wants']): Request | undefined =>
  requests.find((request) => request.wants === wants && needsVisit(request));
/** The time by which a visit was promised, or `''`. */
export const findDue = ({ requests }: Door): string => requests?.find(needsVisit)?.due ?? '';

function applyVisitChange(door: Door, change: VisitChange, by: string, visitor: string): Door {
  if ('visit' in change) {
    const { id, number, outcome, at, come_back_at } = change.visit;
    if (number !== door.number || door.visits.some((visit) => visit.id === id)) return door;

    const visit = {
      id,
      outcome,
      at,
      by,
      visitor,
      has_photo: false,
      conflicts: false,
      ...(come_back_at && { come_back_at }),
    };

    const isMet = (request: Request): boolean =>
      needsVisit(request) && (request.wants === 'slip' ? isDelivery(visit) : outcome === 'wish_met');
    const requests = (door.requests ?? []).filter((request) => !isMet(request));
    return {
      ...door,
      state: isDelivery(visit) ? 'handed_over' : door.state,
      visits: [...door.visits, visit],
      requests,
    };
  }

  const undoneVisit = door.visits.find(({ id }) => id === change.withdraws);
  if (!undoneVisit) return door;

  const visits = door.visits.filter((visit) => visit !== undoneVisit);
  const wasDelivery =
    door.state === 'handed_over' &&
    isDelivery(undoneVisit) &&
    !undoneVisit.conflicts &&
    !visits.some((visit) => visit.conflicts && isDelivery(visit));
  return { ...door, state: wasDelivery ? 'waiting' : door.state, visits };
}

/** Returns the flats as they will be once the pending changes have been uploaded. */
export const applyVisitChanges = (
  doors: readonly Door[],
  changes: readonly VisitChange[],
  account: string,
  name: string,
): Door[] =>
  doors.map((door) => changes.reduce((changed, change) => applyVisitChange(changed, change, account, name), door));

/** Returns the owner's outstanding request for a paper ballot or help. */
export function findWish(door: Door): 'wants_paper' | 'wants_help' | undefined {
  if (findRequest(door, 'paper')) return 'wants_paper';
  const last = door.visits.filter(({ outcome }) => ['wants_paper', 'wants_help', 'wish_met'].includes(outcome)).pop();
  if (last?.got_paper) return undefined;
  return last?.outcome === 'wants_paper' || last?.outcome === 'wants_help' ? last.outcome : undefined;
}

/** Returns the last visit, ignoring requests for an SMS reminder. */
export const findLastVisit = ({ visits }: Door): Schema<'Visit'> | undefined =>
  visits.filter(({ outcome }) => outcome !== 'wants_reminder').pop();

/** Returns a flat's most important status. */
export function getDoorStatus(door: Door): Status {
  const last = findLastVisit(door)?.outcome;
  const wish = findWish(door);

  if (door.visits.some(({ conflicts }) => conflicts)) return 'conflict';
  if (findRequest(door, 'slip')) return door.state === 'waiting' ? 'slip_awaited' : 'slip_lost';
  if (wish) return wish;
  if (last === 'come_back') return last;

  // Anyone can report that an owner is away, so such a report must not block delivery of the slip.
  if (door.requests?.length && door.state !== 'waiting') return 'away';
  if (door.state === 'handed_over') return 'delivered';
  if (door.state === 'sent') return 'sent';
  if (door.state !== 'waiting') return 'no_slip';
  return last === 'nobody_home' || last === 'refused' ? last : 'waiting';
}

export const needsFollowUp = (door: Door): boolean =>
  (FOLLOW_UP_STATUSES as readonly Status[]).includes(getDoorStatus(door));

function group<T>(doors: readonly T[], keyOf: (door: T) => string): [T, ...T[]][] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const door of doors) if (!groups.get(keyOf(door))?.push(door)) groups.set(keyOf(door), [door]);
  return [...groups.values()];
}

export const groupByStair = <T extends Flat>(doors: readonly T[]): [T, ...T[]][] =>
  group(doors, ({ building, stair }) => `${building}\n${stair}`);
/** Groups flats by floor, so that `1203` is on floor 12. Flats with no recognisable floor form one group. */
export const groupByFloor = <T extends Flat>(doors: readonly T[]): [T, ...T[]][] =>
  group(doors, ({ room }) => String(readFloor(room)));
