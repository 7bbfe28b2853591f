/**
 * Finds the voters who are in every group that fits a total, and those who are in none (protocol.md Part I section 16).
 *
 * Voters with the same area cannot be told apart, so each question is asked once for such a class. A voter may be
 * outside if the others can make the total, and inside if they can make the rest of it.
 */
import type { Weight } from '../outcome/weight.ts';
import { cover, Sums, type Target } from './sums.ts';

/** Whether a total can be made with a voter, and without. Both, where it was not found out. */
export interface Ways {
  with: boolean;
  without: boolean;
}

/** Voters with the same area. */
interface Class {
  readonly index: number;
  /** The area above the smallest of the channel. */
  readonly excess: number;
  /** How many voters have a smaller area. */
  readonly below: number;
  size: number;
}

/** A total as the smaller of its two sides, in areas above the smallest: that keeps the table small. */
interface Case {
  readonly total: Weight;
  readonly target: Target;
  /** Whether the target is that of the voters who are not in the total. */
  readonly isComplement: boolean;
  /** By class. */
  ways: Ways[];
}

const compare = (one: Target, other: Target): number => one.count - other.count || one.sum - other.sum;

/** The steps that adding one number to a target's table takes, as the protocol counts them. */
const cost = ({ count, sum }: Target): number => count * (Math.floor(sum / 64) + 8);

/** What is left of a target for the others if a voter of this class is in it. */
const remainder = ({ count, sum }: Target, { excess }: Class): Target | undefined =>
  count > 0 && sum >= excess ? { count: count - 1, sum: sum - excess } : undefined;

/** The voters of a channel. */
export class Voters {
  /** From the smallest area on. */
  readonly classes: readonly Class[];
  private readonly byExcess = new Map<number, Class>();
  private readonly smallest: number;
  /** The excess of the 0, 1, 2, … smallest voters together. */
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

  /** The ways of each class in each total. A total that no group has is left out, where that is found. */
  findWays(totals: readonly Weight[], budget: number): Map<Weight, readonly Ways[]> {
    const cases = totals.flatMap((total) => this.reduce(total));
    cases.sort((one, other) => cost(one.target) - cost(other.target) || compare(one.target, other.target));
    const exact: Case[] = [];
    let limit: Target = { count: 0, sum: 0 };
    for (const own of cases) {
      const wider = cover(limit, own.target);
      if (cost(wider) * this.all.count <= budget) {
        limit = wider;
        exact.push(own);
      } else own.ways = this.classes.map((each) => this.estimate(each, own.target));
    }
    // The table of all voters but one of each class. No group in it has more voters than it has rows.
    const sums = new Sums(limit);
    for (const { size, excess } of this.classes)
      for (let left = Math.min(size - 1, limit.count); left > 0; left--) sums.add(excess);
    search(sums, this.classes, exact);
    const possible = cases.filter(({ ways }) => ways.every((own) => own.with || own.without));
    return new Map(
      possible.map(({ total, isComplement, ways }) => [
        total,
        isComplement ? ways.map((own) => ({ with: own.without, without: own.with })) : ways,
      ]),
    );
  }

  /** Nothing if the total is less or more than so many voters can have in any case. */
  private reduce(total: Weight): Case[] {
    const own = { count: Number(total.people), sum: Number(total.area - total.people * BigInt(this.smallest)) };
    const others = { count: this.all.count - own.count, sum: this.all.sum - own.sum };
    const isComplement = compare(others, own) < 0;
    const target = isComplement ? others : own;
    if (Math.min(own.sum, others.count, others.sum) < 0 || (target.count === 0 && target.sum > 0)) return [];
    return [{ total, target, isComplement, ways: this.classes.map(() => ({ with: false, without: false })) }];
  }

  /** The ways that are left without a table. It never rules out one that there is. */
  private estimate(own: Class, target: Target): Ways {
    const rest = remainder(target, own);
    return { with: rest !== undefined && this.mayOthersMake(own, rest), without: this.mayOthersMake(own, target) };
  }

  /**
   * Whether the target lies between the least and the most that the other voters can make; for one voter, whether there
   * is one.
   */
  private mayOthersMake(own: Class, { count, sum }: Target): boolean {
    if (count === 1) return (this.byExcess.get(sum)?.size ?? 0) > Number(sum === own.excess);
    const others = this.all.count - 1;
    const least = (voters: number): number =>
      voters <= own.below ? (this.least[voters] as number) : (this.least[voters + 1] as number) - own.excess;
    return count <= others && sum >= least(count) && sum <= this.all.sum - own.excess - least(others - count);
  }
}

/** Finds the ways of these classes by halving them. `sums` has all voters but one of each. */
function search(sums: Sums, classes: readonly Class[], cases: readonly Case[]): void {
  for (const { target, ways } of cases) {
    for (const own of classes) {
      const [found, rest] = [ways[own.index] as Ways, remainder(target, own)];
      if (sums.has(target)) found.without = true;
      if (rest && sums.has(rest)) found.with = true;
    }
  }
  if (classes.length < 2) return;
  // Every other class, so that each half has small and large areas and most totals are settled after a step or two.
  for (const side of [0, 1]) {
    const half = classes.filter((_, at) => at % 2 === side);
    const open = cases.filter(({ target, ways }) =>
      half.some((own) => {
        const found = ways[own.index] as Ways;
        return !found.without || (!found.with && remainder(target, own) !== undefined);
      }),
    );
    if (open.length === 0) continue;
    const more = new Sums(open.map(({ target }) => target).reduce(cover), sums);
    for (const { excess } of classes.filter((_, at) => at % 2 !== side)) more.add(excess);
    search(more, half, open);
  }
}
