/** Flags responses that staff actions affected. See "Marks" in docs/spec/evidence.md. */
import type { Line, Opening } from './list.ts';

/** The effective response of a voter or a former owner. */
export interface Standing {
  readonly line: Line;
  /** All of the signer's responses that were not skipped. */
  readonly admitted: readonly Line[];
  readonly hasSkipped: boolean;
}

export type Mark =
  | 'changed_number'
  | 'entered_late'
  | 'kept_over_changed_number'
  | 'replaces_own_line'
  | 'replaces_entered_line'
  | 'entered_again'
  | 'remembered';

/** The number of counted responses per submission method, and of effective responses per flag. */
export interface ResponseCounts extends Readonly<Record<Line['way'], number>> {
  readonly enteredLate: number;
  readonly ownReplaced: number;
  readonly enteredReplaced: number;
  /** The part of `enteredReplaced` that the staff declared to be typing mistakes. */
  readonly enteredCorrected: number;
  readonly fromChangedNumbers: number;
  readonly heldBack: number;
}

export const isDirect = (line: Line): boolean => line.enteredBy === undefined;

const hasSameAnswers = (one: Line, other: Line): boolean =>
  one.isWithdrawal === other.isWithdrawal && JSON.stringify(one.answers) === JSON.stringify(other.answers);

/** Returns a signer's direct responses from an unchanged phone number, falling back to those that staff entered. */
export function preferOwnResponses(lines: readonly Line[]): Line[] {
  const direct = lines.filter((line) => isDirect(line) && !line.sender?.isNumberChanged);
  return direct.length > 0 ? direct : lines.filter((line) => !isDirect(line));
}

export function listMarks({ line, admitted, hasSkipped }: Standing, { purpose, closesAt }: Opening): Mark[] {
  const marks: Mark[] = [];
  if (line.sender?.isNumberChanged) marks.push('changed_number');
  if (!isDirect(line) && line.recordedAt >= closesAt) marks.push('entered_late');
  // A comment never replaces an earlier one.
  if (purpose === 'comments') return marks;

  if (hasSkipped) marks.push('kept_over_changed_number');
  if (isDirect(line)) return marks;

  if (admitted.some(isDirect)) marks.push('replaces_own_line');
  else if (!admitted.every((other) => hasSameAnswers(other, line))) marks.push('replaces_entered_line');
  return marks;
}

/** In `standings`, voters are indexed by position and former owners by key. */
export function countMarks(
  standings: ReadonlyMap<number | string, Standing>,
  corrected: ReadonlySet<number | undefined>,
  opening: Opening,
): ResponseCounts {
  const all = [...standings].map(([signer, standing]) => ({
    line: standing.line,
    isVoter: typeof signer === 'number',
    isCorrection: standing.admitted.every(
      (other) => corrected.has(other.number) || hasSameAnswers(other, standing.line),
    ),
    marks: listMarks(standing, opening),
  }));
  const counting = all.filter(({ isVoter, line }) => isVoter && !line.isWithdrawal);
  const notLapsed = all.filter(({ isVoter, line }) => isVoter || line.isWithdrawal);
  const corrections = all.filter(({ isVoter, isCorrection }) => isVoter && isCorrection);

  const countByMethod = (way: Line['way']): number =>
    counting.filter(({ line }) => (isDirect(line) ? 'phone' : line.way) === way).length;
  const countMark = (mark: Mark, among: typeof all): number => among.filter(({ marks }) => marks.includes(mark)).length;
  return {
    phone: countByMethod('phone'),
    door: countByMethod('door'),
    paper: countByMethod('paper'),
    mandate: countByMethod('mandate'),
    enteredLate: countMark('entered_late', notLapsed),
    ownReplaced: countMark('replaces_own_line', all),
    enteredReplaced: countMark('replaces_entered_line', notLapsed),
    enteredCorrected: countMark('replaces_entered_line', corrections),
    fromChangedNumbers: countMark('changed_number', notLapsed),
    heldBack: countMark('kept_over_changed_number', notLapsed),
  };
}
