/** Helpers for the placeholders, warnings and dates in a draft notice. */
import { dayNamed } from '../../base/figures.ts';
import { findPart } from '../../base/notice.ts';
import type { Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { chineseOnly, locale } from '../../i18n/index.ts';
import { DAY, toLocalDay } from '../local-time.ts';

export const GAP = chineseOnly('【请填写】');

/** The service gives each warning twice: in Chinese, then in English. */
export const listWarnings = ({ warnings }: Schema<'Notice'>): string[] =>
  warnings.filter((_, index) => index % 2 === (locale.value === 'zh' ? 0 : 1));

const formatDay = (at: number): string => dayNamed(toLocalDay(at)).zh;

/** Returns today's date in the format used on notices. */
export const formatToday = (): string => formatDay(serviceNow());

/** Suggests a deadline for a notice that has no legal period. Objections are due before it, after seven full days. */
export const proposeObjectionDeadline = (): string => formatDay(serviceNow() + 8 * DAY);

export const splitPlaces = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || []);

export const isAboutVoting = (kind: string): boolean =>
  ['meeting', 'voting_opens', 'reminder', 'extension'].includes(kind);

/** Whether staff choose the dates that the notice announces. */
export const hasOwnDates = ({ kind, parts }: Schema<'Notice'>): boolean =>
  !isAboutVoting(kind) && findPart(parts, 'time_window') !== '';

/** Whether the user still has to choose the dates, because the server could only default them to today. */
export const needsDates = (notice: Schema<'Notice'>): boolean =>
  hasOwnDates(notice) && (notice.window === undefined || findPart(notice.parts, 'time_window') === GAP);

const RANGE_SEPARATOR = chineseOnly(' 至 ');
const END_OF_DAY = ' 24:00';
const formatRange = ({ from, until }: Schema<'Days'>): string =>
  dayNamed(from).zh + RANGE_SEPARATOR + dayNamed(until).zh;
const formatPeriod = (days: Schema<'Days'>): string =>
  days.from === days.until ? dayNamed(days.from).zh : formatRange(days);

/** Replaces the notice's old dates with its new ones in one part of its text. */
export function replaceDates(part: string, text: string, before: Schema<'Days'>, after: Schema<'Days'>): string {
  if (!after.from || !after.until) return text;
  if (part === 'time_window' && (text === GAP || text === formatPeriod(before))) return formatPeriod(after);

  const formatDeadline = (days: Schema<'Days'>): string => dayNamed(days.until).zh + END_OF_DAY;
  return text
    .split(formatRange(before))
    .join(formatRange(after))
    .split(formatDeadline(before))
    .join(formatDeadline(after));
}
