/** Each flat's share of an amount, by area (民法典 283) and to the fen, as `election::roll::shares` has it. */
import { utf8 } from '../crypto/bytes.ts';

export interface Address {
  readonly building: string;
  readonly stair?: string;
  readonly room: string;
}

/**
 * Shares in fen, in the order of the weights. Each is rounded down; the fen left over go to the largest remainders, of
 * equal ones to the first. `undefined` if nothing has weight.
 */
export function shares(amount: number, weights: readonly number[]): number[] | undefined {
  const total = weights.reduce((sum, weight) => sum + BigInt(weight), BigInt(0));
  if (!total) return undefined;
  const parts = weights.map((weight, index) => {
    const exact = BigInt(amount) * BigInt(weight);
    return { index, share: Number(exact / total), remainder: exact % total };
  });
  const left = parts.reduce((rest, { share }) => rest - share, amount);
  const ranked = [...parts].sort((one, other) => Number(other.remainder - one.remainder) || one.index - other.index);
  for (const part of ranked.slice(0, left)) part.share += 1;
  return parts.map(({ share }) => share);
}

/**
 * Every unit with its share, in the order of addresses, which also settles ties. Pass all units of the extent, parking
 * included.
 */
export function shareAmong<T extends { readonly address: Address; readonly area: number }>(
  amount: number,
  units: readonly T[],
): { readonly unit: T; readonly share: number }[] {
  const ordered = units
    .map((unit) => ({ unit, key: toSortKey(unit.address) }))
    .sort((one, other) => (one.key < other.key ? -1 : Number(one.key > other.key)));
  const areas = ordered.map(({ unit }) => unit.area);
  const own = shares(amount, areas);
  return ordered.map(({ unit }, index) => ({ unit, share: own?.[index] ?? 0 }));
}

/**
 * Orders by building, stair and room: numbers by value and before other text, text by its UTF-8, and last by leading
 * zeros. A collator would order 东 and 西 otherwise than the service, and so move a fen.
 */
function toSortKey({ building, stair = '', room }: Address): string {
  const texts = [building, stair, room].map((text) => String.fromCharCode(...utf8(text)));
  const toRunKey = (run: string): string => {
    const digits = /^0*(\d*)$/.exec(run)?.[1];
    return digits === undefined ? `\x02${run}\0` : `\x01${String.fromCharCode(digits.length)}${digits}`;
  };
  return [...texts.map((text) => text.replace(/\d+|\D+/g, toRunKey)), ...texts].join('\0');
}
