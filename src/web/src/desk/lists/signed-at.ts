/** Paper has the day of a signature, and the service wants a moment. */
import { fromLocal, toLocal } from '../local-time.ts';

interface Period {
  readonly opens_at: string;
  readonly closes_at: string;
}

const dayOf = (millis: number): string => toLocal(new Date(millis).toISOString()).day;
const lastMoment = ({ closes_at: until }: Period, now: number): number => Math.min(now, Date.parse(until) - 1000);

/** The days on which an owner can have signed. */
export const findSigningDays = (period: Period, now: number): { first: string; last: string } => ({
  first: dayOf(Date.parse(period.opens_at)),
  last: dayOf(lastMoment(period, now)),
});

/**
 * The end of that day, within the list's period: of two answers on one day the paper counts. `undefined` for today while the list runs,
 * which leaves the moment to the service's clock.
 */
export function findSigningMoment(day: string, period: Period, now: number): string | undefined {
  const moment = Math.min(Date.parse(fromLocal({ day, minutes: 1440 })) - 1000, lastMoment(period, now));
  return moment === now ? undefined : new Date(moment).toISOString();
}
