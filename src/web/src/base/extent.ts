/** A poll's scope: the buildings and stairwells whose owners may vote. An empty list means the whole community. */
import { said, type Said } from '../audit/said.ts';

export interface Part {
  readonly building: string;
  /** Left out for the whole building. */
  readonly stair?: string;
}

/** Whether a name needs a label such as "Building". A roll may contain either `3` or `3栋`. */
const isBare = (name: string): boolean => /[0-9a-z]$/i.test(name);
export const buildingSaid = (name: string): Said =>
  isBare(name) ? said(`${name}栋`, `Building ${name}`) : said(name, name);
export const stairSaid = (name: string): Said =>
  isBare(name) ? said(`${name}单元`, `Stairwell ${name}`) : said(name, name);

function describePart({ building, stair }: Part): Said {
  const names = [buildingSaid(building), ...(stair ? [stairSaid(stair)] : [])];
  return said(names.map(({ zh }) => zh).join(''), names.map(({ en }) => en).join(', '));
}

/** Formats a scope as it appears in notices and certificates, such as `3栋、5栋2单元`. */
export function extentSaid(extent: readonly Part[]): Said {
  const parts = extent.map(describePart);
  return said(parts.map(({ zh }) => zh).join('、'), parts.map(({ en }) => en).join('; '));
}

/** Whether two scopes have a stairwell in common. */
export const overlap = (one: readonly Part[], other: readonly Part[]): boolean =>
  one.length === 0 ||
  other.length === 0 ||
  one.some((part) =>
    other.some(({ building, stair }) => building === part.building && (!stair || !part.stair || stair === part.stair)),
  );

export const covers = (extent: readonly Part[], unit: { readonly building: string; readonly stair: string }): boolean =>
  extent.length === 0 ||
  extent.some(({ building, stair }) => building === unit.building && (stair === undefined || stair === unit.stair));
