/** Proposes which photo shows which board. A person confirms it. */
import { toBuildingKey } from '../../base/spelling.ts';

/** What tells a place from the others: `3` of `3栋公告栏`. */
const findCore = (name: string): string => toBuildingKey(name.replace(/\.\w+$/, '')).replace(/\s|公告栏/g, '');

/**
 * A place for each photo: the one that its file is named after, else the next free one in their order; empty if none is
 * left.
 */
export function matchPlaces(files: readonly string[], places: readonly string[]): string[] {
  const free = new Set(places);
  const take = (place: string | undefined): string => (place !== undefined && free.delete(place) ? place : '');
  const named = files.map(findCore).map((file) => take(places.find((place) => findCore(place) === file)));
  return named.map((place) => place || take([...free][0]));
}
