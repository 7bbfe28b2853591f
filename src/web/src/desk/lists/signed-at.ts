/** Converts the date on a paper form into the timestamp that the service needs. */
import { fromLocal, toLocalDay } from '../local-time.ts';

interface Period {
  readonly opens_at: string;
  readonly closes_at: string;
}

const latestSigningTime = ({ closes_at: until }: Period, limit: number): number =>
  Math.min(limit, Date.parse(until) - 1000);

/** Returns the first and the last possible date of a signature. */
export const findSigningDays = (period: Period, now: number): { first: string; last: string } => ({
  first: toLocalDay(Date.parse(period.opens_at)),
  last: toLocalDay(latestSigningTime(period, now)),
});

/**
 * Returns the end of `day`, limited to the list's period, so a paper form overrides another response from the same day.
 * If that is still to come, the service uses its own clock.
 */
export function findSigningTime(day: string, period: Period): string {
  const endOfDay = Date.parse(fromLocal({ day, minutes: 1440 })) - 1000;
  return new Date(latestSigningTime(period, endOfDay)).toISOString();
}
