/** Sorts slips into delivery order and groups them into print jobs. */
import { room as nameFlat } from '../base/figures.ts';
import { translateFlat } from '../base/flat-label.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Slip } from '../participants/registrar.ts';

/** The limit per print job (100 sheets). Browsers take minutes to print more. */
const MAX_SLIPS_PER_JOB = 400;

export interface Pile {
  /** The first and the last room. */
  readonly name: Bilingual;
  readonly slips: readonly Slip[];
}

/** Returns the building and stairwell, such as `3-2` for `3-2-501`. */
export const stairOf = ({ room }: Slip): string => room.replace(/[- ]?[^- ]*$/, '');

/**
 * Formats `3-2-501` as `3栋2单元501`. The voter list holds only the joined text, so ambiguous values are left unchanged.
 */
export function formatFlat({ room: joined }: Slip): string {
  const [, building = '', stair, room = ''] = /^([^-]+)-(\d{1,2})-([^-]+)$/.exec(joined) ?? [];
  return stair ? nameFlat({ building, stair, room }).zh : joined;
}

/** Sorts numerically, so that building 2 comes before building 10. */
const ORDER = new Intl.Collator('zh-CN', { numeric: true });

export const sortSlips = (slips: readonly Slip[]): Slip[] =>
  slips
    .map((slip) => ({ slip, stair: stairOf(slip) }))
    .sort((a, b) => ORDER.compare(a.stair, b.stair) || ORDER.compare(a.slip.room, b.slip.room))
    .map(({ slip }) => slip);

function nameRange(first: Slip, last: Slip): Bilingual {
  const ends = first.room === last.room ? [first] : [first, last];
  return bilingual(ends.map(formatFlat).join(' … '), ends.map(({ room }) => translateFlat(room).en).join(' … '));
}

/** Divides sorted slips into print jobs; a new one begins where `groupOf` changes. */
export function groupIntoPiles(slips: readonly Slip[], groupOf: (slip: Slip) => string = () => ''): Pile[] {
  const piles: [Slip, ...Slip[]][] = [];
  for (const slip of slips) {
    const last = piles[piles.length - 1];
    if (last && last.length < MAX_SLIPS_PER_JOB && groupOf(last[0]) === groupOf(slip)) last.push(slip);
    else piles.push([slip]);
  }

  return piles.map((pile) => ({
    name: nameRange(pile[0], pile[pile.length - 1] ?? pile[0]),
    slips: pile,
  }));
}
