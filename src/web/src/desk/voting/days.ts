/** Participation day by day. */
import type { Schema } from '../../base/asked.ts';
import { dayFrom } from '../road/dates.ts';

export interface Day {
  readonly day: number;
  /** People up to the end of this day; missing for a day that is still to come. */
  readonly total?: number;
  /** Below nothing if more ballots were voided than cast. */
  readonly added?: number;
}

/** The days that have begun, and then those up to `last`. */
export function listDays(
  days: readonly { day: string; took_part: Schema<'Counted'> }[],
  last: number | undefined,
): Day[] {
  const begun = days.map(({ day, took_part: { people } }, index) => ({
    day: dayFrom(day),
    total: people,
    added: people - (days[index - 1]?.took_part.people ?? 0),
  }));
  const latest = begun[begun.length - 1]?.day;
  if (latest === undefined || last === undefined) return begun;
  return [...begun, ...Array.from({ length: Math.max(0, last - latest) }, (_, index) => ({ day: latest + 1 + index }))];
}

/** So many whole days give the pace. */
export const PACE_DAYS = 3;

/**
 * The people at the end of each day after today, if the pace of the last whole days holds. Empty until there are enough
 * of them after the first day, whose rush says nothing about the others.
 */
export function forecastTotals(days: readonly Day[], entitled: number): number[] {
  const totals = days.flatMap(({ total }) => total ?? []);
  const [now, yesterday, earlier] = [1, 2, 2 + PACE_DAYS].map((back) => totals[totals.length - back]);
  if (now === undefined || yesterday === undefined || earlier === undefined) return [];
  const added = Math.max(0, yesterday - earlier);
  return days
    .slice(totals.length)
    .map((_, index) => Math.min(entitled, now + Math.floor((added * (index + 1)) / PACE_DAYS)));
}
