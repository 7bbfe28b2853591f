import type { Schema } from './asked.ts';

/** Whether the meeting's notice was hung so late that an announced voting will not begin by itself. */
export function hasLateNotice({ state, meeting, periods, overrides }: Pick<Schema<'Poll'>, 'state' | 'meeting' | 'periods' | 'overrides'>): boolean {
  const ends = periods.find(({ period }) => period === 'notice')?.ends;
  if (state !== 'announced' || !meeting || !ends || overrides.some(({ period }) => period === 'notice')) return false;
  return Date.parse(ends) > Date.parse(meeting.opens);
}
