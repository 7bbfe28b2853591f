/** The gaps and warnings of a draft, and its days, which stand in its texts, too. */
import type { Schema } from '../../base/asked.ts';
import { said } from '../../audit/said.ts';
import { dayNamed } from '../../base/figures.ts';
import { lang } from '../../base/lang.ts';
import { serviceNow } from '../../base/service.ts';
import { toLocal } from '../local-time.ts';

export const GAP = said('【请填写】', '[to fill in]').zh;

/** How many places of a text are still to be filled in. */
export const gapsIn = (text: string): number => text.split(GAP).length - 1;

/** The service gives each warning twice: in Chinese, then in English. */
export const listWarnings = ({ warnings }: Schema<'Notice'>): string[] =>
  warnings.filter((_, index) => index % 2 === (lang.value === 'zh' ? 0 : 1));

/** Today, as a notice is dated. */
export const spellToday = (): string => dayNamed(toLocal(new Date(serviceNow()).toISOString()).day).zh;

export const splitPlaces = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

const TO = said(' 至 ', ' to ').zh;
const UNTIL = ' 24:00';
const span = ({ from, until }: Schema<'Days'>): string =>
  from === until ? dayNamed(from).zh : dayNamed(from).zh + TO + dayNamed(until).zh;

/** A text in which the days of a notice are replaced by others. */
export function redated(part: string, text: string, before: Schema<'Days'>, after: Schema<'Days'>): string {
  if (!after.from || !after.until) return text;
  if (part === 'time_window' && text === GAP) return span(after);
  const both = (days: Schema<'Days'>): string => dayNamed(days.from).zh + TO + dayNamed(days.until).zh;
  const ends = (days: Schema<'Days'>): string => dayNamed(days.until).zh + UNTIL;
  if (part === 'time_window' && text === span(before)) return span(after);
  return text.split(both(before)).join(both(after)).split(ends(before)).join(ends(after));
}
