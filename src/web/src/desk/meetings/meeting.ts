/** Types for committee meetings, and the calculations that their forms do without asking the service. */
import type { Schema } from '../../base/query.ts';
import { DAY } from '../local-time.ts';

export type Meeting = Schema<'CommitteeMeeting'>;
export type Resolution = Schema<'MeetingResolution'>;
export type Verdict = Resolution['verdict'];

export type Answer = 'agreed' | 'opposed' | 'abstained';

export const addDays = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * DAY).toISOString().slice(0, 10);

/** Splits the agenda into one item per line. The server removes any pasted numbering. */
export const splitAgenda = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || []);

/** Returns the thresholds for this many attendees. In some places, the majority is based on those present. */
export function adjustToAttendance(needed: Meeting['needed'], present: number): Meeting['needed'] {
  const agreed = needed.agreed_by_attendance?.[Math.max(present, needed.present)];
  return agreed === undefined ? needed : { ...needed, agreed, agreed_of_seats: agreed };
}

/** Must give the same verdict as `crates/assembly/src/meeting/mod.rs`. */
export function computeVerdict(needed: Meeting['needed'], present: number, agreed: number): Verdict {
  if (present < needed.present) return 'too_few_present';
  if (agreed < needed.agreed) return 'not_passed';
  return agreed < needed.agreed_of_seats ? 'passed_with_seats_empty' : 'passed';
}

export const hasPassed = (verdict: Verdict): boolean => verdict === 'passed' || verdict === 'passed_with_seats_empty';

/**
 * Guesses whether a resolution is about a matter reserved for the owners. The server supplies the keywords and applies
 * the same check.
 */
export const suggestsOwnersMatter = (cues: Meeting['owners_matter_cues'], text: string): boolean =>
  cues.some(({ acts, objects }) => [acts, objects].every((words) => words.some((word) => text.includes(word))));
