/** Formats dates and times for the staff console, omitting the current year. Notices always include the year. */
import type { Said } from '../audit/said.ts';
import * as figures from '../base/figures.ts';
import { serviceNow } from '../base/service.ts';

const yearOf = ({ zh }: Said): string => zh.slice(0, 4);
const omitThisYear = (date: Said): Said =>
  yearOf(date) === yearOf(figures.moment(serviceNow())) ? figures.short(date) : date;

export const day = (time: string): Said => omitThisYear(figures.day(time));
export const dayNamed = (date: string): Said => omitThisYear(figures.dayNamed(date));
export const moment = (time: string | number): Said => omitThisYear(figures.moment(time));
export const deadline = (time: string): Said => omitThisYear(figures.deadline(time));
