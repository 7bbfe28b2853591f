/** A meeting of the committee, and what its forms work out before the service has answered. */
import type { Schema } from '../../base/asked.ts';
import { DAY } from '../local-time.ts';

export type Meeting = Schema<'CommitteeMeeting'>;
export type Verdict = Schema<'MeetingResolution'>['verdict'];

export const addDays = (day: string, days: number): string => new Date(Date.parse(day) + days * DAY).toISOString().slice(0, 10);

/** One item on each line. Notices number the items themselves, so a typed number goes. */
export const splitAgenda = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.replace(/^\s*\d{1,2}[.\u3001\uff0e](?!\d)/, '').trim())
    .filter(Boolean);

/** As `src/assembly/meeting/mod.rs` decides it. */
export function decide(needed: Meeting['needed'], present: number, agreed: number): Verdict {
  if (present < needed.present) return 'too_few_present';
  if (agreed < needed.agreed) return 'not_passed';
  return agreed < needed.agreed_of_seats ? 'passed_with_seats_empty' : 'passed';
}

export const hasPassed = (verdict: Verdict): boolean => verdict === 'passed' || verdict === 'passed_with_seats_empty';
