/** Daily turnout and its forecast. */
import type { Schema } from '../../base/query.ts';
import { dayFrom } from '../timeline/dates.ts';

export interface Day {
  readonly day: number;
  /** The cumulative number of voters at the end of this day. Omitted for future days. */
  readonly total?: number;
  /** The change since the previous day. Negative if more ballots were voided than cast. */
  readonly added?: number;
}

/** Lists the days so far with their turnout, followed by the future days up to `last`. */
export function listDays(days: readonly Schema<'TurnoutDay'>[], last: number | undefined): Day[] {
  const countVoters = (day: Schema<'TurnoutDay'> | undefined): number =>
    (day?.estimated ?? day?.took_part)?.people ?? 0;
  const daysSoFar = days.map((day, index) => ({
    day: dayFrom(day.day),
    total: countVoters(day),
    added: countVoters(day) - countVoters(days[index - 1]),
  }));

  const latest = daysSoFar[daysSoFar.length - 1]?.day;
  if (latest === undefined || last === undefined) return daysSoFar;
  return [
    ...daysSoFar,
    ...Array.from({ length: Math.max(0, last - latest) }, (_, index) => ({ day: latest + 1 + index })),
  ];
}

/** The number of full days on which the forecast is based. */
export const PACE_DAYS = 3;

/**
 * Forecasts cumulative turnout for each remaining day from the recent pace. Returns an empty list until there is
 * enough data. The first day is excluded because its turnout is unusually high.
 */
export function forecastTotals(days: readonly Day[], entitled: number): number[] {
  const totals = days.flatMap(({ total }) => total ?? []);
  const now = totals[totals.length - 1];
  const yesterday = totals[totals.length - 2];
  const earlier = totals[totals.length - 2 - PACE_DAYS];
  if (now === undefined || yesterday === undefined || earlier === undefined) return [];

  const added = Math.max(0, yesterday - earlier);
  return days
    .slice(totals.length)
    .map((_, index) => Math.min(entitled, now + Math.floor((added * (index + 1)) / PACE_DAYS)));
}
