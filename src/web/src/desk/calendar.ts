/** Formats dates and times for the staff console, omitting the current year in Chinese. Notices always include it. */
import * as figures from '../base/figures.ts';
import { serviceNow } from '../base/service.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';

const yearOf = ({ zh }: Bilingual): string => zh.slice(0, 4);
const omitThisYear = (date: Bilingual): Bilingual =>
  yearOf(date) === yearOf(figures.moment(serviceNow())) ? figures.short(date) : date;

export const day = (time: string): Bilingual => omitThisYear(figures.day(time));
export const dayNamed = (date: string): Bilingual => omitThisYear(figures.dayNamed(date));
export const moment = (time: string | number): Bilingual => omitThisYear(figures.moment(time));
export const deadline = (time: string): Bilingual => omitThisYear(figures.deadline(time));

/** Omits the year in English too. Use it only where space is tight, such as on a chart axis. */
export const omitYear = (date: Bilingual): Bilingual =>
  bilingual(figures.short(date).zh, date.en.replace(/ \d{4}/, ''));

/** Formats a month such as `2027-03` as `March 2027`. */
export const formatEnglishMonth = (month: string): string => figures.dayNamed(`${month}-01`).en.replace(/^1 /, '');
