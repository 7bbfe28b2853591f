/** Doors as people see them: with the taps that wait, by stair and floor, each with one word. */
import type { Schema } from '../base/asked.ts';
import { readFloor } from '../base/spelling.ts';
import type { Deed } from './storage.ts';

export type Door = Schema<'Door'>;
export type Flat = Pick<Door, 'building' | 'stair' | 'room'>;
export type Outcome = Schema<'VisitOutcome'>;
/** What a person says about a visit. */
export type Note = Omit<Schema<'NewVisit'>, 'id' | 'number' | 'at'>;
export type Request = Schema<'DoorRequest'>;
/** Somebody has to see to such a door, beyond the first round with the slips. */
const CARE = ['conflict', 'slip_lost', 'slip_awaited', 'wants_paper', 'wants_help', 'come_back', 'away'] as const;
export type Status = (typeof CARE)[number] | 'nobody_home' | 'refused' | 'delivered' | 'sent' | 'no_slip' | 'waiting';

const delivers = ({ outcome }: { outcome: Outcome }): boolean =>
  ['in_person', 'household', 'letterbox'].includes(outcome);

/** A new slip goes to the flat, also if its owner is away. */
export const needsVisit = ({ away, state }: Request): boolean => !away || state === 'ready';
export const findRequest = ({ requests = [] }: Door, wants: Request['wants']): Request | undefined =>
  requests.find((request) => request.wants === wants && needsVisit(request));
/** The time by which a visit was promised, or `''`. */
export const findDue = ({ requests }: Door): string => requests?.find(needsVisit)?.due ?? '';

function applyDeed(door: Door, deed: Deed, by: string, visitor: string): Door {
  if ('visit' in deed) {
    const { id, number, outcome, at, come_back_at } = deed.visit;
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
      needsVisit(request) && (request.wants === 'slip' ? delivers(visit) : outcome === 'wish_met');
    const requests = (door.requests ?? []).filter((request) => !isMet(request));
    return { ...door, state: delivers(visit) ? 'handed_over' : door.state, visits: [...door.visits, visit], requests };
  }
  const gone = door.visits.find(({ id }) => id === deed.withdraws);
  if (!gone) return door;
  const visits = door.visits.filter((visit) => visit !== gone);
  const wasDelivery =
    door.state === 'handed_over' &&
    delivers(gone) &&
    !gone.conflicts &&
    !visits.some((visit) => visit.conflicts && delivers(visit));
  return { ...door, state: wasDelivery ? 'waiting' : door.state, visits };
}

/** The doors as they will be once the service has these deeds. */
export const applyDeeds = (doors: readonly Door[], deeds: readonly Deed[], account: string, name: string): Door[] =>
  doors.map((door) => deeds.reduce((changed, deed) => applyDeed(changed, deed, account, name), door));

/** What the owner asked for and has not got yet. */
export function findWish(door: Door): 'wants_paper' | 'wants_help' | undefined {
  if (findRequest(door, 'paper')) return 'wants_paper';
  const last = door.visits.filter(({ outcome }) => ['wants_paper', 'wants_help', 'wish_met'].includes(outcome)).pop();
  if (last?.got_paper) return undefined;
  return last?.outcome === 'wants_paper' || last?.outcome === 'wants_help' ? last.outcome : undefined;
}

/** The last visit that says more than a wish for an SMS. */
export const findLastVisit = ({ visits }: Door): Schema<'Visit'> | undefined =>
  visits.filter(({ outcome }) => outcome !== 'wants_reminder').pop();

/** What matters most at a door. */
export function judgeDoor(door: Door): Status {
  const [last, wish] = [findLastVisit(door)?.outcome, findWish(door)];
  if (door.visits.some(({ conflicts }) => conflicts)) return 'conflict';
  if (findRequest(door, 'slip')) return door.state === 'waiting' ? 'slip_awaited' : 'slip_lost';
  if (wish) return wish;
  if (last === 'come_back') return last;
  // Anybody can say that an owner is away, so it must not keep the slip from being delivered.
  if (door.requests?.length && door.state !== 'waiting') return 'away';
  if (door.state === 'handed_over') return 'delivered';
  if (door.state === 'sent') return 'sent';
  if (door.state !== 'waiting') return 'no_slip';
  return last === 'nobody_home' || last === 'refused' ? last : 'waiting';
}

export const needsCare = (door: Door): boolean => (CARE as readonly Status[]).includes(judgeDoor(door));

function group<T>(doors: readonly T[], keyOf: (door: T) => string): [T, ...T[]][] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const door of doors) if (!groups.get(keyOf(door))?.push(door)) groups.set(keyOf(door), [door]);
  return [...groups.values()];
}

export const groupByStair = <T extends Flat>(doors: readonly T[]): [T, ...T[]][] =>
  group(doors, ({ building, stair }) => `${building}\n${stair}`);
/** `1203` is on floor 12. Rooms that name no floor stand together. */
export const groupByFloor = <T extends Flat>(doors: readonly T[]): [T, ...T[]][] =>
  group(doors, ({ room }) => String(readFloor(room)));
