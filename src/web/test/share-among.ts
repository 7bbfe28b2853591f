/** Orders flats as the server does, so that `shares` can be checked against the server's vectors. */
import { shares, type Address } from '../src/base/shares.ts';
import { utf8 } from '../src/crypto/bytes.ts';

/**
 * Returns each unit with its share, sorted by address, which also breaks ties. Pass all units in the poll's scope,
 * including parking spaces.
 */
export function shareAmong<T extends { readonly address: Address; readonly area: number }>(
  amount: number,
  units: readonly T[],
): { readonly unit: T; readonly share: number }[] {
  const ordered = units
    .map((unit) => ({ unit, key: toSortKey(unit.address) }))
    .sort((one, other) => (one.key < other.key ? -1 : Number(one.key > other.key)));

  const areas = ordered.map(({ unit }) => unit.area);
  const amounts = shares(amount, areas);
  return ordered.map(({ unit }, index) => ({ unit, share: amounts?.[index] ?? 0 }));
}

/**
 * Sorts by building, stairwell and room. Numbers sort by value and before text, text sorts by UTF-8 bytes, and leading
 * zeros break ties. A collator would sort 东 and 西 differently from the server, which could shift a share by one fen.
 */
function toSortKey({ building, stair = '', room }: Address): string {
  const texts = [building, stair, room].map((text) => String.fromCharCode(...utf8(text)));
  const toRunKey = (run: string): string => {
    const digits = /^0*(\d*)$/.exec(run)?.[1];
    return digits === undefined ? `\x02${run}\0` : `\x01${String.fromCharCode(digits.length)}${digits}`;
  };
  return [...texts.map((text) => text.replace(/\d+|\D+/g, toRunKey)), ...texts].join('\0');
}
