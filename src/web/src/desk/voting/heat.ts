/** The heat map's colour scale. It is relative to the community, because a stairwell can have 10 flats or 200. */

export interface Level {
  /** From 0, the coolest, to 3. */
  readonly heat: number;
  readonly least: number;
  readonly most: number;
}

const UPPER_BOUNDS_IN_TENTHS = [3, 5, 7, 10];

/** Splits the range from 0 to `greatest` outstanding votes into at most four colour levels. */
export function listLevels(greatest: number): Level[] {
  const bounds = UPPER_BOUNDS_IN_TENTHS.map((tenths) => Math.floor((greatest * tenths) / 10));
  return bounds
    .map((most, heat) => ({ heat, least: (bounds[heat - 1] ?? -1) + 1, most }))
    .filter(({ least, most }) => least <= most);
}
