/** A poll's scope: the buildings and stairwells whose owners may vote. An empty list means the whole community. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

export interface Part {
  readonly building: string;
  /** Left out for the whole building. */
  readonly stair?: string;
}

/** Whether a name needs a label such as "Building". A roll may contain either `3` or `3栋`. */
const isBare = (name: string): boolean => /[0-9a-z]$/i.test(name);
export const describeBuilding = (name: string): Bilingual =>
  isBare(name) ? bilingual(`${name}栋`, `Building ${name}`) : bilingual(name, name);
export const describeStair = (name: string): Bilingual =>
  isBare(name) ? bilingual(`${name}单元`, `Stairwell ${name}`) : bilingual(name, name);

function describePart({ building, stair }: Part): Bilingual {
  const names = [describeBuilding(building), ...(stair ? [describeStair(stair)] : [])];
  return bilingual(names.map(({ zh }) => zh).join(''), names.map(({ en }) => en).join(', '));
}

/** Formats a scope as it appears in notices and certificates, such as `3栋、5栋2单元`. */
export function extentSaid(scope: readonly Part[]): Bilingual {
  const parts = scope.map(describePart);
  return bilingual(parts.map(({ zh }) => zh).join('、'), parts.map(({ en }) => en).join('; '));
}

/** Whether two scopes have a stairwell in common. */
export const overlap = (one: readonly Part[], other: readonly Part[]): boolean =>
  one.length === 0 ||
  other.length === 0 ||
  one.some((part) =>
    other.some(({ building, stair }) => building === part.building && (!stair || !part.stair || stair === part.stair)),
  );

export const covers = (scope: readonly Part[], unit: { readonly building: string; readonly stair: string }): boolean =>
  scope.length === 0 ||
  scope.some(({ building, stair }) => building === unit.building && (stair === undefined || stair === unit.stair));
