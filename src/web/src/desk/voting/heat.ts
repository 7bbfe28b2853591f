/**
 * The colours of the map of stairs. They follow the estate's own numbers, because a stair may have ten flats or two
 * hundred.
 */

export interface Level {
  /** From 0, the coolest, to 3. */
  readonly heat: number;
  readonly least: number;
  readonly most: number;
}

const TENTHS = [3, 5, 7, 10];

/** Up to four ranges from nobody to the greatest number of people who have not voted in one stair. */
export function listLevels(greatest: number): Level[] {
  const bounds = TENTHS.map((tenths) => Math.floor((greatest * tenths) / 10));
  return bounds
    .map((most, heat) => ({ heat, least: (bounds[heat - 1] ?? -1) + 1, most }))
    .filter(({ least, most }) => least <= most);
}
