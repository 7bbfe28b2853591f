/** Arranges flats in the order in which a canvasser walks past them. */
import type { Schema } from '../base/query.ts';
import { readFloor } from '../base/spelling.ts';
import type { Bilingual } from '../i18n/text.ts';

export type Stairwell = Pick<Schema<'VoterHome'>, 'building' | 'stair'>;
export type Flat = Stairwell & Pick<Schema<'VoterHome'>, 'room'>;

/** A flat as its stairwell shows it. */
export interface Cell {
  readonly room: string;
  /** The voter whose screen it opens. Missing if her main flat is in somebody else's building. */
  readonly voter: number | string | undefined;
  readonly word: Bilingual;
  readonly tone: 'todo' | 'wait' | 'done';
}

function group<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  const groups = new Map<unknown, [T, ...T[]]>();
  for (const item of items) if (!groups.get(keyOf(item))?.push(item)) groups.set(keyOf(item), [item]);
  return [...groups.values()];
}

const toStairKey = ({ building, stair }: Stairwell): string => `${building}\n${stair}`;
export const isSameStair = (one: Stairwell, other: Stairwell): boolean => toStairKey(one) === toStairKey(other);
export const groupByStair = <T extends Flat>(flats: readonly T[]): [T, ...T[]][] => group(flats, toStairKey);

/** Groups cells by floor, from the ground up. Flats with no recognisable floor, such as shops, come first. */
export function groupByFloor(cells: readonly Cell[]): [Cell, ...Cell[]][] {
  const findFloor = ({ room }: Cell): number => readFloor(room) ?? 0;
  const sorted = [...cells].sort(
    (one, other) => findFloor(one) - findFloor(other) || one.room.localeCompare(other.room, 'zh', { numeric: true }),
  );
  return group(sorted, findFloor);
}
