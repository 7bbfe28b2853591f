/** Checks that the signed totals are consistent. The public evidence file has no responses to recount. */
import { equals, isWithin, lessOf, sumOf, ZERO, type Weight } from '../outcome/weight.ts';
import type { Opening, Totals } from './list.ts';

/** Every voter has an area, and all area belongs to a voter. */
const isPossibleWeight = ({ people, area }: Weight): boolean => (people === 0n) === (area === 0n);

const isPart = (part: Weight, whole: Weight): boolean =>
  isWithin(part, whole) && isPossibleWeight(part) && isPossibleWeight(lessOf(whole, part));

export function areTotalsPossible(
  { purpose, questions, subject }: Opening,
  totals: Totals,
  lineCount: number,
): boolean {
  const { answered, silent, entitled, lapsed } = totals;
  const fitsQuestion = (shape: Opening['questions'][number], index: number): boolean => {
    const sums = totals.questions[index];
    if (sums?.options.length !== shape.options || !isPart(sums.skipped, answered)) return false;
    if (subject && !equals(sums.skipped, ZERO)) return false;

    const choosers = lessOf(answered, sums.skipped);
    const sum = sumOf(sums.options);
    if (!sum || !sums.options.every((option) => isPart(option, choosers))) return false;
    return shape.allowsSeveral ? isWithin(choosers, sum) : equals(choosers, sum);
  };
  // After a roll change, one response can count for several voters.
  const minResponses = lapsed + (answered.people > 0n ? 1 : 0);

  return (
    minResponses <= lineCount &&
    equals(sumOf([answered, silent]), entitled) &&
    isPossibleWeight(answered) &&
    // The totals of a petition without a roll are only its initiator's estimate.
    (purpose === 'petition' || isPossibleWeight(silent)) &&
    totals.questions.length === questions.length &&
    questions.every(fitsQuestion)
  );
}
