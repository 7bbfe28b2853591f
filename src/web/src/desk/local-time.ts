/**
 * Times as people enter them: a day and a time of day in Beijing, where midnight at the end of a day is 24:00. The
 * interface has RFC 3339 in UTC.
 */
export const BEIJING = 8 * 3_600_000;
export const DAY = 86_400_000;

export interface LocalTime {
  /** `2027-03-27`, as a date field has it; empty if there is none. */
  readonly day: string;
  /** Minutes since the day's midnight, up to 1440. */
  readonly minutes: number;
}

const dayOf = (millis: number): string => new Date(millis).toISOString().slice(0, 10);

/** `ends`: midnight counts as 24:00 of the day before. */
export function toLocal(time: string, ends = false): LocalTime {
  const millis = Date.parse(time) + BEIJING;
  if (Number.isNaN(millis)) return { day: '', minutes: ends ? 1440 : 540 };
  if (ends && millis % DAY === 0) return { day: dayOf(millis - DAY), minutes: 1440 };
  return { day: dayOf(millis), minutes: Math.floor((millis % DAY) / 60_000) };
}

/** Empty if there is no day. */
export function fromLocal({ day, minutes }: LocalTime): string {
  const midnight = Date.parse(`${day}T00:00:00Z`);
  return Number.isNaN(midnight) ? '' : new Date(midnight + minutes * 60_000 - BEIJING).toISOString();
}

/** `09:30`, `24:00`. */
export const clock = (minutes: number): string =>
  `${String(Math.floor(minutes / 60)).padStart(2, '0')}:${String(minutes % 60).padStart(2, '0')}`;
