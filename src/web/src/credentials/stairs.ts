/** Slips in the order in which they are carried round. */
import { room as nameFlat } from '../base/figures.ts';
import type { Slip } from '../participants/registrar.ts';

/** Slips in one print job, a hundred sheets: browsers take minutes over more. */
const MOST = 400;

export interface Pile {
  /** The first and the last room. */
  readonly name: string;
  readonly slips: readonly Slip[];
}

/** `3-2` of `3-2-501`. */
export const stairOf = ({ room }: Slip): string => room.replace(/[- ]?[^- ]*$/, '');

/**
 * `3栋2单元501` for `3-2-501`. The voter list has only the joined text, which is left as it is unless its parts are
 * certain.
 */
export function spellFlat({ room: joined }: Slip): string {
  const [, building = '', stair, room = ''] = /^([^-]+)-(\d{1,2})-([^-]+)$/.exec(joined) ?? [];
  return stair ? nameFlat({ building, stair, room }).zh : joined;
}

/** Building 2 stands before building 10. */
const ORDER = new Intl.Collator('zh-CN', { numeric: true });

export const sortSlips = (slips: readonly Slip[]): Slip[] =>
  slips
    .map((slip) => ({ slip, stair: stairOf(slip) }))
    .sort((a, b) => ORDER.compare(a.stair, b.stair) || ORDER.compare(a.slip.room, b.slip.room))
    .map(({ slip }) => slip);

/** Divides sorted slips into print jobs; a new one begins where `groupOf` changes. */
export function pileUp(slips: readonly Slip[], groupOf: (slip: Slip) => string = () => ''): Pile[] {
  const piles: [Slip, ...Slip[]][] = [];
  for (const slip of slips) {
    const last = piles[piles.length - 1];
    if (last && last.length < MOST && groupOf(last[0]) === groupOf(slip)) last.push(slip);
    else piles.push([slip]);
  }
  return piles.map((own) => ({
    name: [...new Set([own[0], own[own.length - 1] ?? own[0]].map(spellFlat))].join(' … '),
    slips: own,
  }));
}
