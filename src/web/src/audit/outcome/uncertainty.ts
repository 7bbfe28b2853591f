/**
 * Bounds what disputed ballots could do to an item's totals, without knowing their choices. People and area are bounded
 * separately, so "no" is certain, while "yes" only means that the numbers do not rule out a change.
 */
import { compare, type Ranking } from './committee.ts';
import { approval, participation, type Majority } from './law.ts';
import { add, equals, lessOf, ZERO, type Weight } from './weight.ts';

/** Counted ballots that may have to be removed, and uncounted ones that may have to be added. */
export interface Disputed {
  readonly removed: Weight;
  readonly added: Weight;
}

const mapBoth = ({ people, area }: Weight, change: (count: bigint) => bigint): Weight => ({
  people: change(people),
  area: change(area),
});

export const atMost = (weight: Weight, limit: Weight): Weight => lessOf(weight, lessOf(weight, limit));

/** Returns the smallest turnout that reaches two thirds. */
export const findQuorum = (total: Weight): Weight => mapBoth(total, (count) => count - count / 3n);

/** Returns the fewest votes in favour that are enough at this turnout. */
export const findMajority = (majority: Majority, tookPart: Weight): Weight =>
  mapBoth(tookPart, (count) => (majority === 'ordinary' ? count / 2n + 1n : count - count / 4n || 1n));

export class Uncertainty {
  private readonly tookPart: Weight;
  private readonly total: Weight;
  private readonly removed: Weight;
  private readonly added: Weight;

  constructor(tookPart: Weight, total: Weight, { removed, added }: Disputed) {
    this.tookPart = tookPart;
    this.total = total;
    // A disputed ballot is not part of an item's turnout if it is blank and the rules ignore blank ballots.
    this.removed = atMost(removed, tookPart);
    this.added = atMost(added, total);
  }

  /**
   * Says whether the outcome could change, if the turnout alone settles that. Otherwise the quorum is reached whatever
   * happens to the disputed ballots, which the other methods rely on.
   */
  answerFromQuorum(): boolean | undefined {
    const { tookPart, total, removed, added } = this;
    const hasQuorum = (turnout: Weight): boolean => participation(turnout, total).reached;

    if (equals(removed, ZERO) && equals(added, ZERO)) return false;
    if (!hasQuorum(tookPart)) return hasQuorum(add(tookPart, added));
    return hasQuorum(lessOf(tookPart, removed)) ? undefined : true;
  }

  isCarried(majority: Majority, votes: Weight): boolean {
    return approval(majority, votes, this.tookPart).carried;
  }

  /** Whether these votes could lose the majority that they have, or gain the one that they lack. */
  couldCross(majority: Majority, votes: Weight): boolean {
    const { tookPart, removed, added } = this;
    const mostTurnout = add(tookPart, added);

    if (this.isCarried(majority, votes)) {
      const lost = atMost(removed, votes);
      return !approval(majority, lessOf(votes, lost), lessOf(mostTurnout, lost)).carried;
    }

    const removedOthers = atMost(removed, lessOf(tookPart, votes));
    return approval(majority, add(votes, added), lessOf(mostTurnout, removedOthers)).carried;
  }

  /** Whether `behind` could tie with or overtake `ahead`. */
  couldReach(ranking: Ranking, behind: Weight, ahead: Weight): boolean {
    const { tookPart, removed, added } = this;
    const best = add(behind, added);
    const worst = lessOf(ahead, removed);

    // In a sum of ratios, a lead weighs most at the smallest turnout, and a deficit weighs least at the largest.
    const chooseTurnout = (by: keyof Weight): bigint =>
      best[by] >= worst[by] ? tookPart[by] - removed[by] : tookPart[by] + added[by];
    return compare(ranking, best, worst, { people: chooseTurnout('people'), area: chooseTurnout('area') }) <= 0;
  }
}
