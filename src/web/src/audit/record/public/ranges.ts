/**
 * Says what head counts leave open. Each range is taken on its own, so these comparisons may call something possible
 * that is not, but never the reverse.
 */
import { findRange, type AreaBounds } from '../../outcome/area-bounds.ts';
import { compare, type Ranking } from '../../outcome/committee.ts';
import { approval, participation, type Majority } from '../../outcome/law.ts';
import type { Weight } from '../../outcome/weight.ts';
import { DecideFault } from '../decide.ts';

/** A number of voters with the smallest and the largest area that they can own. */
export interface Span {
  readonly least: Weight;
  readonly most: Weight;
}

/** Throws a `DecideFault` if fewer voters took part. */
export function spanOf(bounds: AreaBounds, { people }: Weight): Span {
  const range = findRange(bounds, people);
  if (!range) throw new DecideFault('有的人数比参加表决的还多', 'a head count exceeds the turnout');
  return { least: { people, area: range.least }, most: { people, area: range.most } };
}

/** The answers that a question can have. */
export interface Possible {
  readonly yes: boolean;
  readonly no: boolean;
}

export const isCertain = ({ yes, no }: Possible): boolean => yes !== no;

export const judgeQuorum = (tookPart: Span, total: Weight): Possible => ({
  yes: participation(tookPart.most, total).reached,
  no: !participation(tookPart.least, total).reached,
});

export const judgeMajority = (majority: Majority, votes: Span, tookPart: Span): Possible => ({
  yes: approval(majority, votes.most, tookPart.least).carried,
  no: !approval(majority, votes.least, tookPart.most).carried,
});

/** How one candidate or offer can rank against another. A negative number means ahead. */
export interface Rank {
  readonly best: number;
  readonly worst: number;
  readonly mayBeLevel: boolean;
}

export function judgeRank(ranking: Ranking, own: Span, other: Span, tookPart: Span): Rank {
  // A sum of ratios is linear in the turnout's area, so its extremes are at the two ends.
  const ends = [tookPart.least, tookPart.most];
  const best = Math.min(...ends.map((all) => compare(ranking, own.most, other.least, all)));
  const worst = Math.max(...ends.map((all) => compare(ranking, own.least, other.most, all)));

  const canTie = own.least.people === other.least.people || ranking === 'sum_of_ratios';
  return { best, worst, mayBeLevel: canTie && best <= 0 && worst >= 0 };
}
