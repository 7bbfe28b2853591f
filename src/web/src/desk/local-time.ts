/**
 * Converts between the API's RFC 3339 timestamps and the Beijing date and time that users enter. Midnight at the end of
 * a day is shown as 24:00.
 */
import { serviceNow } from '../base/service.ts';

export const BEIJING = 8 * 3_600_000;
export const DAY = 86_400_000;

export interface LocalTime {
  /** The value of a date input, such as `2027-03-27`. May be empty. */
  readonly day: string;
  /** Minutes since the day's midnight, up to 1440. */
  readonly minutes: number;
}

const dayOf = (millis: number): string => new Date(millis).toISOString().slice(0, 10);

/** Returns the day in Beijing at a time in milliseconds, such as `2027-03-27`. */
export const toLocalDay = (millis: number): string => dayOf(millis + BEIJING);

export const findToday = (): string => toLocalDay(serviceNow());

/** Whether a date picker's value is today or earlier, and has a plausible year. */
export const isPastDay = (day: string): boolean => /^(?:19|20)\d\d-\d\d-\d\d$/.test(day) && day <= findToday();

/** If `isEnd` is set, midnight becomes 24:00 on the previous day. */
export function toLocal(time: string, isEnd = false): LocalTime {
  const millis = Date.parse(time) + BEIJING;
  if (Number.isNaN(millis)) return { day: '', minutes: isEnd ? 1440 : 540 };
  if (isEnd && millis % DAY === 0) return { day: dayOf(millis - DAY), minutes: 1440 };
  return { day: dayOf(millis), minutes: Math.floor((millis % DAY) / 60_000) };
}

/** Returns an RFC 3339 timestamp, or an empty string if the date is missing. */
export function fromLocal({ day, minutes }: LocalTime): string {
  const midnight = Date.parse(`${day}T00:00:00Z`);
  return Number.isNaN(midnight) ? '' : new Date(midnight + minutes * 60_000 - BEIJING).toISOString();
}

/** Formats minutes since midnight, such as `09:30` or `24:00`. */
export const clock = (minutes: number): string =>
  `${String(Math.floor(minutes / 60)).padStart(2, '0')}:${String(minutes % 60).padStart(2, '0')}`;
