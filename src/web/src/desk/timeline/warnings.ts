/** Helpers for the warnings shown before a step. */
import type { Schema } from '../../base/query.ts';
import type { Bilingual } from '../../i18n/text.ts';
import { withShortDays } from './dates.ts';

export type Warning = Schema<'StepWarning'>;

/** Maps each warning code to the screen where it can be resolved. */
export const WARNING_PLACES: Readonly<Record<string, string>> = {
  text_missing: 'items',
  text_unadapted: 'items',
  notice_unwritten: 'notices',
  notice_unposted: 'notices',
  nomination_runs: 'candidates',
  namesakes: 'candidates/publish',
  single_trustee: 'opening',
  no_spare_trustee: 'opening',
  candidate_trustee: 'opening',
  undelivered: 'homes?mark=undelivered',
  officers_missing: 'filing',
};

/** The warnings that state a deadline. A date in any other is part of a title or a name, and must stay as typed. */
const DEADLINE_WARNINGS = ['periods_overlap', 'nomination_runs', 'posting_tight', 'group_limit', 'petition_limit'];

export const describeWarning = ({ code, words }: Pick<Warning, 'code' | 'words'>): Bilingual =>
  DEADLINE_WARNINGS.includes(code) ? withShortDays(words) : words;

export const isUnposted = ({ code }: Warning): boolean => code === 'notice_unwritten' || code === 'notice_unposted';
/** Whether the user must acknowledge the warning before taking this step. */
export const speaksAgainst = ({ step }: Warning, action: string): boolean => step === undefined || step === action;
