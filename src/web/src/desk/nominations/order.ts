/** The order of the candidates before they are published, and how each will look. */
import type { Schema } from '../../base/asked.ts';
import { BEIJING, DAY } from '../local-time.ts';

export type Listed = Schema<'ToBePublished'>;
type Lot = Schema<'Lot'>;

/** Whether a text of a lot is this candidate: the name, with the building and the number where names are the same. */
const isEntrant = ({ name, building, number }: Listed, text: string): boolean =>
  [name, `${name}（${building}）`].includes(text) || text.endsWith(` ${number}）`);

/** Whether all candidates take part in a lot. */
export const covers = ({ entrants }: Lot, all: readonly Listed[]): boolean =>
  all.every((one) => entrants.some((text) => isEntrant(one, text)));

/** The candidates in the order that a lot gave them. Whoever withdrew since is left out. */
export function drawnOrder({ order = [] }: Lot, all: readonly Listed[]): readonly Listed[] {
  const left = [...all];
  return order.flatMap((text) => {
    const at = left.findIndex((one) => isEntrant(one, text));
    return at < 0 ? [] : left.splice(at, 1);
  });
}

/**
 * The band of age that is published in the place of a birthday, as the service computes it: the month of birth counts
 * as not reached.
 */
export function ageBand({ year, month }: Schema<'BirthMonth'>, now: number): string {
  const today = new Date(now + BEIJING);
  const age = today.getUTCFullYear() - year - (today.getUTCMonth() + 1 > month ? 0 : 1);
  if (age < 30) return '18-29';
  if (age >= 80) return '80+';
  const tens = Math.floor(age / 10) * 10;
  return `${tens}-${tens + 9}`;
}

/** The next draw of 双色球 that is at least an hour away: Tuesday, Thursday and Sunday at 21:15. */
export function nextDraw(now: number): Date {
  const midnight = Math.floor((now + BEIJING) / DAY) * DAY;
  const days = Array.from({ length: 8 }, (_, index) => new Date(midnight + index * DAY));
  const draws = days
    .filter((day) => [0, 2, 4].includes(day.getUTCDay()))
    .map((day) => day.getTime() + 21.25 * 3_600_000 - BEIJING);
  return new Date(draws.find((own) => own > now + 3_600_000) ?? now + DAY);
}
