/**
 * Finds the voters who must be part of a total, and those who cannot be (protocol.md Part I section 16).
 *
 * Voters with the same area are indistinguishable, so they are examined once as a class. A voter can be excluded if the
 * others can reach the total, and included if the others can reach the remainder.
 */
import type { Weight } from '../outcome/weight.ts';
import { cover, Sums, type Target } from './sums.ts';

/** Whether a total can be reached with and without a voter. Both are true if the answer is unknown. */
export interface Ways {
  with: boolean;
  without: boolean;
}

/** Voters with the same area. */
interface AreaClass {
  readonly index: number;
  /** The difference between this area and the smallest area in the channel. */
  readonly excess: number;
  /** How many voters have a smaller area. */
  readonly below: number;
  size: number;
}

/** A total or its complement, whichever is smaller. Areas are relative to the smallest one to keep the table small. */
interface Case {
  readonly total: Weight;
  readonly target: Target;
  /** Whether the target describes the voters outside the total. */
  readonly isComplement: boolean;
  /** The findings for each area class. */
  ways: Ways[];
}

const compare = (one: Target, other: Target): number => one.count - other.count || one.sum - other.sum;

/** The number of steps needed to add one number to a target's table, as defined by the protocol. */
const cost = ({ count, sum }: Target): number => count * (Math.floor(sum / 64) + 8);

/** Subtracts one voter of this class from a target. Returns undefined if the voter does not fit. */
const remainder = ({ count, sum }: Target, { excess }: AreaClass): Target | undefined =>
  count > 0 && sum >= excess ? { count: count - 1, sum: sum - excess } : undefined;

/** The voters of a channel. */
export class Voters {
  /** The area classes in ascending order. */
  readonly classes: readonly AreaClass[];
  private readonly byExcess = new Map<number, AreaClass>();
  private readonly smallest: number;
  /** Prefix sums of the voters' excess areas, in ascending order of area. */
  private readonly least = [0];
  private readonly all: Target;

  constructor(areas: readonly bigint[]) {
    const sorted = areas.map(Number).sort((one, other) => one - other);
    this.smallest = sorted[0] ?? 0;

    let sum = 0;
    sorted.forEach((area, below) => {
      const excess = area - this.smallest;
      const known = this.byExcess.get(excess);
      if (known) known.size++;
      else this.byExcess.set(excess, { index: this.byExcess.size, excess, below, size: 1 });
      sum += excess;
      this.least.push(sum);
    });

    this.classes = [...this.byExcess.values()];
    this.all = { count: sorted.length, sum };
  }

  /** Determines whether each class can be inside or outside each total. Totals found to be impossible are omitted. */
  findWays(totals: readonly Weight[], budget: number): Map<Weight, readonly Ways[]> {
    const cases = totals.flatMap((total) => this.reduce(total));
    cases.sort((one, other) => cost(one.target) - cost(other.target) || compare(one.target, other.target));

    const exact: Case[] = [];
    let limit: Target = { count: 0, sum: 0 };
    for (const searchCase of cases) {
      const wider = cover(limit, searchCase.target);
      if (cost(wider) * this.all.count <= budget) {
        limit = wider;
        exact.push(searchCase);
      } else searchCase.ways = this.classes.map((each) => this.estimate(each, searchCase.target));
    }

    // Add all but one voter of each class. More than `limit.count` voters of one class cannot affect the table.
    const sums = new Sums(limit);
    for (const { size, excess } of this.classes)
      for (let left = Math.min(size - 1, limit.count); left > 0; left--) sums.add(excess);
    search(sums, this.classes, exact);

    const possible = cases.filter(({ ways }) => ways.every((possibility) => possibility.with || possibility.without));
    return new Map(
      possible.map(({ total, isComplement, ways }) => [
        total,
        isComplement ? ways.map((possibility) => ({ with: possibility.without, without: possibility.with })) : ways,
      ]),
    );
  }

  /**
   * Converts a total to a search case. Returns an empty array if the total is out of range for its number of voters.
   */
  private reduce(total: Weight): Case[] {
    const included = { count: Number(total.people), sum: Number(total.area - total.people * BigInt(this.smallest)) };
    const others = { count: this.all.count - included.count, sum: this.all.sum - included.sum };
    const isComplement = compare(others, included) < 0;
    const target = isComplement ? others : included;
    if (Math.min(included.sum, others.count, others.sum) < 0 || (target.count === 0 && target.sum > 0)) return [];
    return [{ total, target, isComplement, ways: this.classes.map(() => ({ with: false, without: false })) }];
  }

  /** Estimates the possibilities without a table. The estimate never rules out a real possibility. */
  private estimate(areaClass: AreaClass, target: Target): Ways {
    const rest = remainder(target, areaClass);
    return {
      with: rest !== undefined && this.canOthersReach(areaClass, rest),
      without: this.canOthersReach(areaClass, target),
    };
  }

  /** Whether the target is within the range that the other voters can reach. The answer is exact for a single voter. */
  private canOthersReach(areaClass: AreaClass, { count, sum }: Target): boolean {
    if (count === 1) return (this.byExcess.get(sum)?.size ?? 0) > Number(sum === areaClass.excess);

    const others = this.all.count - 1;
    const least = (voters: number): number =>
      voters <= areaClass.below
        ? (this.least[voters] as number)
        : (this.least[voters + 1] as number) - areaClass.excess;
    return count <= others && sum >= least(count) && sum <= this.all.sum - areaClass.excess - least(others - count);
  }
}

/** Examines the classes by divide and conquer. `sums` must contain all voters except one from each of these classes. */
function search(sums: Sums, classes: readonly AreaClass[], cases: readonly Case[]): void {
  for (const { target, ways } of cases) {
    for (const areaClass of classes) {
      const found = ways[areaClass.index] as Ways;
      const rest = remainder(target, areaClass);
      if (sums.has(target)) found.without = true;
      if (rest && sums.has(rest)) found.with = true;
    }
  }
  if (classes.length < 2) return;

  // Split the classes alternately so that each half has small and large areas. This settles most totals in a step or
  // two.
  for (const side of [0, 1]) {
    const half = classes.filter((_, at) => at % 2 === side);
    const unresolved = cases.filter(({ target, ways }) =>
      half.some((areaClass) => {
        const found = ways[areaClass.index] as Ways;
        return !found.without || (!found.with && remainder(target, areaClass) !== undefined);
      }),
    );
    if (unresolved.length === 0) continue;

    const extended = new Sums(unresolved.map(({ target }) => target).reduce(cover), sums);
    for (const { excess } of classes.filter((_, at) => at % 2 !== side)) extended.add(excess);
    search(extended, half, unresolved);
  }
}
