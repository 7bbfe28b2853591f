/** Formats flat numbers, and finds a list's households by flat number. */
import type { Said } from '../../audit/said.ts';
import { room } from '../../base/figures.ts';
import type { Address } from '../../base/shares.ts';
import { listed } from '../words.ts';

export const formatUnits = (units: readonly Address[]): Said => listed(units.map(room));

/** Reduces a flat number to its digits and letters: `3栋1单元101` and `3-1-101` both become `3-1-101`. */
const toKey = (text: string): string =>
  (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[0-9a-z]+/g) ?? []
  ).join('-');

/** Finds households by flat number. Tries an exact match first, then the end of the number, then any part of it. */
export function findHouseholds<T extends { readonly units: readonly Address[] }>(households: readonly T[], search: string): T[] {
  const key = toKey(search);
  const filterByFlat = (matches: (flat: string) => boolean): T[] => households.filter(({ units }) => units.some((unit) => matches(room(unit).zh)));
  const strategies = [
    () => filterByFlat((flat) => flat === search.trim()),
    () => filterByFlat((flat) => key !== '' && toKey(flat) === key),
    () => filterByFlat((flat) => key !== '' && `-${toKey(flat)}`.endsWith(`-${key}`)),
    () => filterByFlat((flat) => flat.includes(search.trim()) || (key !== '' && toKey(flat).startsWith(`${key}-`))),
  ];
  return strategies.map((find) => find()).find((found) => found.length > 0) ?? [];
}
