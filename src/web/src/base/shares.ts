/** Splits a cost between flats by area (Civil Code, article 283), to the fen. Matches `election::roll::shares`. */
import { utf8 } from '../crypto/bytes.ts';

export interface Address {
  readonly building: string;
  readonly stair?: string;
  readonly room: string;
}

/**
 * Returns the shares in fen, in the order of the weights, or `undefined` if all weights are zero. Shares are rounded
 * down, and the leftover fen go to the largest remainders. Ties go to the earlier entry.
 */
export function shares(amount: number, weights: readonly number[]): number[] | undefined {
  const total = weights.reduce((sum, weight) => sum + BigInt(weight), BigInt(0));
  if (!total) return undefined;

  const parts = weights.map((weight, index) => {
    const exact = BigInt(amount) * BigInt(weight);
    return { index, share: Number(exact / total), remainder: exact % total };
  });

  const leftover = parts.reduce((rest, { share }) => rest - share, amount);
  const ranked = [...parts].sort((one, other) => Number(other.remainder - one.remainder) || one.index - other.index);
  for (const part of ranked.slice(0, leftover)) part.share += 1;
  return parts.map(({ share }) => share);
}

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
