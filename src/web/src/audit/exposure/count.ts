/**
 * Counts the voters whose choice can be deduced from the published totals (protocol.md Part I section 16). Totals are
 * examined separately and expensive ones are approximated, so always present the count as a lower bound.
 */
import type { Weight } from '../outcome/weight.ts';
import { Voters } from './groups.ts';

/**
 * The step limit for one pass over a channel's subset-sum table. Both verifiers use this value so that their counts
 * agree.
 */
const BUDGET = 2 ** 23;

/** The totals of one question in one channel. */
export interface Answers {
  /** True if voters mark several candidates, so that omitting one is also a choice. False if they select one answer. */
  readonly areMarks: boolean;
  readonly options: readonly Weight[];
  /** Blank and invalid ballots. */
  readonly empty: readonly Weight[];
}

/** Returns how many voters, given their areas, have at least one choice revealed by the totals. */
export function countExposed(areas: readonly bigint[], questions: readonly Answers[], budget = BUDGET): number {
  const voters = new Voters(areas);
  const totalsOf = ({ options, empty }: Answers): Weight[] => [...options, ...empty];
  const found = voters.findWays(questions.flatMap(totalsOf), budget);

  const exposed = voters.classes.filter(({ index }) => {
    const isInside = (total: Weight): boolean => found.get(total)?.[index]?.without === false;
    const isOutside = (total: Weight): boolean => found.get(total)?.[index]?.with === false;
    // Merely ruling out a blank ballot, or one of three answers, does not reveal a choice.
    return questions.some((question) => {
      const totals = totalsOf(question);
      return (
        totals.some(isInside) ||
        (question.areMarks
          ? question.options.some(isOutside)
          : totals.filter((total) => !isOutside(total)).length === 1)
      );
    });
  });

  return exposed.reduce((sum, { size }) => sum + size, 0);
}
