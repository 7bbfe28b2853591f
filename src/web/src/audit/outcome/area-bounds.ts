/** What a head count implies about area: any k voters own at least the k smallest areas, and at most the k largest. */
import type { Weight } from './weight.ts';

/** In 0.01 m², with both ends included. */
export interface AreaRange {
  readonly least: bigint;
  readonly most: bigint;
}

/** Plain data, so that a worker can send it to the page. */
export interface AreaBounds {
  /** The sums of the 0, 1, 2, … smallest areas. */
  readonly sums: readonly bigint[];
}

export const sortAreas = (areas: readonly bigint[]): bigint[] => [...areas].sort((a, b) => Number(a - b));

export function toAreaBounds(areas: readonly bigint[]): AreaBounds {
  let sum = 0n;
  return { sums: [0n, ...sortAreas(areas).map((area) => (sum += area))] };
}

export const totalOf = ({ sums }: AreaBounds): Weight => ({
  people: BigInt(sums.length - 1),
  area: sums[sums.length - 1] ?? 0n,
});

/** Returns undefined if there are fewer voters than `people`. */
export function findRange(bounds: AreaBounds, people: bigint): AreaRange | undefined {
  const total = totalOf(bounds);
  const least = bounds.sums[Number(people)];
  const others = bounds.sums[Number(total.people - people)];
  return least === undefined || others === undefined ? undefined : { least, most: total.area - others };
}

export function isWithinBounds(bounds: AreaBounds, { people, area }: Weight): boolean {
  const range = findRange(bounds, people);
  return range !== undefined && area >= range.least && area <= range.most;
}
