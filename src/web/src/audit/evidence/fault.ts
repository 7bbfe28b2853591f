/** Reasons for rejecting an evidence file. The names match docs/spec/evidence.md and `yepiao verify`. */

export type EvidenceCheck =
  | 'container'
  | 'file_doubled'
  | 'file_unknown'
  | 'file_missing'
  | 'file_changed'
  | 'malformed'
  | 'signature'
  | 'board_rewritten'
  | 'entry_dropped'
  | 'entry_rewritten'
  | 'other_attachment'
  | 'other_end'
  | 'text_changed'
  | 'line_added'
  | 'line_dropped'
  | 'line_reordered'
  | 'line_changed'
  | 'other_electorate'
  | 'other_table'
  | 'other_totals'
  | 'other_verdict'
  | 'other_stamp'
  | 'impossible_opening'
  | 'impossible_end'
  | 'impossible_electorate'
  | 'impossible_time'
  | 'table_contradicts'
  | 'entry_contradicts'
  | 'false_restore'
  | 'impossible_line';

export interface EvidenceFault {
  readonly check: EvidenceCheck;
  readonly file: string | undefined;
  /** The number of the affected response or post. */
  readonly number: number | undefined;
}

/** Ends the audit at the first check that fails. */
export class EvidenceError extends Error {
  readonly fault: EvidenceFault;

  constructor(check: EvidenceCheck, file?: string, number?: number) {
    super(check);
    this.fault = { check, file, number };
  }
}
