import type { Schema } from './query.ts';

const BEIJING = 8 * 3_600_000;
const ADULT_AGE = 18;

/** As on the server, a person's age increases only after their birth month has ended. */
function computeAge({ year, month }: Schema<'BirthMonth'>, now: number): number {
  const today = new Date(now + BEIJING);
  return today.getUTCFullYear() - year - (today.getUTCMonth() + 1 > month ? 0 : 1);
}

export const isUnderAge = (birth: Schema<'BirthMonth'>, now: number): boolean => computeAge(birth, now) < ADULT_AGE;

/** Returns the age band that is published instead of the date of birth. */
export function ageBand(birth: Schema<'BirthMonth'>, now: number): string {
  const age = computeAge(birth, now);
  if (age < 30) return '18-29';
  if (age >= 80) return '80+';

  const decade = Math.floor(age / 10) * 10;
  return `${decade}-${decade + 9}`;
}
