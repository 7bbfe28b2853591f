/**
 * Counts the voters whose choice follows from the published totals (protocol.md Part I section 16). Totals are examined
 * one at a time, and the costly ones only roughly, so the count is a lower bound: say "at least", never "nobody".
 */
import type { Weight } from '../outcome/weight.ts';
import { Voters } from './groups.ts';

/**
 * The steps that one pass over a channel's table of sums may take. Both verifiers have the same, so that they count
 * alike.
 */
const BUDGET = 2 ** 23;

/** The totals of one question in one channel. */
export interface Answers {
  /**
   * Whether the answers are candidates to mark, so that leaving one out is a choice too. Otherwise a voter gives one
   * answer.
   */
  readonly areMarks: boolean;
  readonly options: readonly Weight[];
  /** Blank and invalid ballots. */
  readonly empty: readonly Weight[];
}

/** For how many of the voters with these areas at least one choice follows from the totals. */
export function countExposed(areas: readonly bigint[], questions: readonly Answers[], budget = BUDGET): number {
  const voters = new Voters(areas);
  const totalsOf = ({ options, empty }: Answers): Weight[] => [...options, ...empty];
  const found = voters.findWays(questions.flatMap(totalsOf), budget);
  const exposed = voters.classes.filter(({ index }) => {
    const isInside = (total: Weight): boolean => found.get(total)?.[index]?.without === false;
    const isOutside = (total: Weight): boolean => found.get(total)?.[index]?.with === false;
    // Not being blank is no choice, nor is not giving one of three answers.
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
