/** The extent of a poll: the buildings and stairs whose owners decide alone. An empty one is the whole estate. */
import { said, type Said } from '../audit/said.ts';

export interface Part {
  readonly building: string;
  /** Left out for the whole building. */
  readonly stair?: string;
}

/** A roll may have `3` or `3栋`; only the first needs the word. */
const isBare = (name: string): boolean => /[0-9a-z]$/i.test(name);
export const buildingSaid = (name: string): Said =>
  isBare(name) ? said(`${name}栋`, `building ${name}`) : said(name, name);
export const stairSaid = (name: string): Said =>
  isBare(name) ? said(`${name}单元`, `stairwell ${name}`) : said(name, name);

function partSaid({ building, stair }: Part): Said {
  const names = [buildingSaid(building), ...(stair ? [stairSaid(stair)] : [])];
  return said(names.map(({ zh }) => zh).join(''), names.map(({ en }) => en).join(' '));
}

/** As notices and certificates name it: `3栋、5栋2单元`. */
export function extentSaid(extent: readonly Part[]): Said {
  const parts = extent.map(partSaid);
  return said(parts.map(({ zh }) => zh).join('、'), parts.map(({ en }) => en).join(', '));
}

/** Whether two extents have a stair in common. */
export const overlap = (one: readonly Part[], other: readonly Part[]): boolean =>
  one.length === 0 ||
  other.length === 0 ||
  one.some((part) =>
    other.some(({ building, stair }) => building === part.building && (!stair || !part.stair || stair === part.stair)),
  );

export const covers = (extent: readonly Part[], unit: { readonly building: string; readonly stair: string }): boolean =>
  extent.length === 0 ||
  extent.some(({ building, stair }) => building === unit.building && (stair === undefined || stair === unit.stair));
