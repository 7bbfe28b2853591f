/** Decides how prominent each remark about a result is (protocol.md Part I, 20). */
import type { Bilingual } from '../../i18n/text.ts';

export type Level = 'warning' | 'note' | 'fact';

/**
 * A `weighed` remark is a warning if the doubtful ballots together could change an outcome, and otherwise a note. A
 * `figure` is a fact that is shown beside the figures, and a `detail` is one for the full report.
 */
export const RULES = {
  ruling: 'warning',
  superseded: 'warning',
  annulled: 'warning',
  miscount: 'warning',
  short_period: 'warning',
  local_law: 'warning',
  could_change: 'warning',
  namesake_won: 'warning',
  staff_invited: 'warning',
  staff_reset: 'warning',
  unlisted: 'warning',
  rejected_alone: 'warning',
  notice_unproven: 'warning',
  unknown: 'warning',

  voided: 'weighed',
  reverted: 'weighed',
  lost: 'weighed',
  challenged: 'weighed',
  excluded: 'weighed',
  rejected: 'weighed',
  doubled: 'weighed',
  unrecorded: 'weighed',
  boxes_unchecked: 'weighed',
  seal_broken: 'weighed',
  box_sealed_late: 'weighed',
  box_raised: 'weighed',
  box_lowered: 'weighed',
  linked_accounts: 'weighed',
  replacement_counted: 'weighed',
  original_counted: 'weighed',
  entries_lost: 'weighed',
  owners_omitted: 'weighed',
  objections_upheld: 'weighed',

  replaced: 'note',
  boxes_delayed: 'note',
  box_retimed: 'note',
  rejection_reversed: 'note',
  box_accepted: 'note',
  sheet_misdated: 'note',
  upheld_without_ballots: 'note',
  linked_without_ballots: 'note',
  long_voting_period: 'note',
  missing_cosigner: 'note',

  unreturned: 'figure',
  ticks_unmatched: 'figure',
  signed_ballots: 'figure',
  clean: 'figure',
  not_stated: 'figure',
  depends_on_invalid: 'figure',
  open_seats: 'figure',
  strikes: 'figure',
  voids: 'figure',
  weak_identification: 'figure',
  special_envelopes: 'figure',

  explanation: 'detail',
  owners_changed: 'detail',
  weights_kept: 'detail',
  double_settled: 'detail',
  envelope_unsigned: 'detail',
  envelope_not_the_voter: 'detail',
  envelope_torn: 'detail',
  envelope_spoiled: 'detail',
  envelope_faulty: 'detail',
  envelope_late: 'detail',
  envelope_superseded: 'detail',
  envelope_duplicate: 'detail',
  opened_late: 'detail',
  staff_added: 'detail',
  service_trustee: 'detail',
  boxes_excluded: 'detail',
  boxes_unsafe: 'detail',
  staff_namesake: 'detail',
} as const;

export type Remark = keyof typeof RULES;

/** One remark in words. It can contain names and reasons that people typed. */
export interface Line extends Bilingual {
  /** The position of the item, unless the line concerns the whole poll. */
  readonly item?: number;
  readonly level: Level;
  /** Whether this is a fact that belongs beside the figures. */
  readonly withFigures: boolean;
}

export function toLine(remark: Remark, text: Bilingual, couldChange = true): Line {
  const rule = RULES[remark];
  if (rule === 'figure' || rule === 'detail') return { ...text, level: 'fact', withFigures: rule === 'figure' };

  const isWarning = rule === 'warning' || (rule === 'weighed' && couldChange);
  return { ...text, level: isWarning ? 'warning' : 'note', withFigures: false };
}

export const findHighestLevel = (lines: readonly Line[]): Level =>
  (['warning', 'note'] as const).find((level) => lines.some((line) => line.level === level)) ?? 'fact';
