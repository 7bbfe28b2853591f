import { expect, it, vi } from 'vitest';
import { day, formatEnglishMonth, moment, omitYear } from '../src/desk/calendar.ts';

vi.mock('../src/base/service.ts', () => ({ serviceNow: (): number => Date.parse('2027-06-01T00:00:00Z') }));

const TIME = '2027-03-05T06:30:00Z';

it('the current year is omitted only in Chinese', () => {
  expect(moment(TIME)).toEqual({ zh: '3月5日 14:30', en: '5 March 2027, 14:30' });
});

it('a label for a tight space has no year in either language', () => {
  expect(omitYear(day(TIME))).toEqual({ zh: '3月5日', en: '5 March' });
});

it('an English month is spelled out', () => {
  expect(formatEnglishMonth('1956-06')).toBe('June 1956');
});
