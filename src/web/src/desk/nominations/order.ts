/** Helpers for ordering and previewing the candidates before publication. */
import type { Schema } from '../../base/query.ts';
import { BEIJING, DAY } from '../local-time.ts';

export type ListedCandidate = Schema<'ToBePublished'>;
type Lot = Schema<'Lot'>;

/** Whether an entry in a draw refers to this candidate. Entries for namesakes add the building or number. */
const isEntrant = ({ name, building, number }: ListedCandidate, text: string): boolean =>
  [name, `${name}（${building}）`].includes(text) || text.endsWith(` ${number}）`);

/** Whether the draw includes every candidate. */
export const includesAllCandidates = ({ entrants }: Lot, candidates: readonly ListedCandidate[]): boolean =>
  candidates.every((candidate) => entrants.some((text) => isEntrant(candidate, text)));

/** Returns the candidates in the drawn order, omitting anyone who has withdrawn since. */
export function drawnOrder({ order = [] }: Lot, candidates: readonly ListedCandidate[]): readonly ListedCandidate[] {
  const remaining = [...candidates];
  return order.flatMap((text) => {
    const position = remaining.findIndex((candidate) => isEntrant(candidate, text));
    return position < 0 ? [] : remaining.splice(position, 1);
  });
}

/**
 * Returns the age band that is published instead of the date of birth. As on the server, a person's age increases only
 * after their birth month has ended.
 */
export function ageBand({ year, month }: Schema<'BirthMonth'>, now: number): string {
  const today = new Date(now + BEIJING);
  const age = today.getUTCFullYear() - year - (today.getUTCMonth() + 1 > month ? 0 : 1);
  if (age < 30) return '18-29';
  if (age >= 80) return '80+';

  const decade = Math.floor(age / 10) * 10;
  return `${decade}-${decade + 9}`;
}

/** Returns the next 双色球 lottery draw that is over an hour away. Draws are on Tuesday, Thursday and Sunday at 21:15. */
export function nextDraw(now: number): Date {
  const midnight = Math.floor((now + BEIJING) / DAY) * DAY;
  const days = Array.from({ length: 8 }, (_, index) => new Date(midnight + index * DAY));
  const draws = days
    .filter((day) => [0, 2, 4].includes(day.getUTCDay()))
    .map((day) => day.getTime() + 21.25 * 3_600_000 - BEIJING);
  return new Date(draws.find((time) => time > now + 3_600_000) ?? now + DAY);
}
