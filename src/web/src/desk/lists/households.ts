/** Names and finds the homes of a list by their flats. */
import type { Said } from '../../audit/said.ts';
import { room } from '../../base/figures.ts';
import type { Address } from '../../base/shares.ts';
import { listed } from '../words.ts';

export const nameUnits = (units: readonly Address[]): Said => listed(units.map(room));

/** The numbers and letters of a flat in their order, however it is typed: `3栋1单元101` and `3-1-101` are both `3-1-101`. */
const toKey = (text: string): string =>
  (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[0-9a-z]+/g) ?? []
  ).join('-');

/** The households with a flat that ends as typed. A flat that is typed in full hides the others. */
export function findHouseholds<T extends { readonly units: readonly Address[] }>(all: readonly T[], typed: string): T[] {
  const key = toKey(typed);
  const having = (fits: (flat: string) => boolean): T[] => all.filter(({ units }) => units.some((unit) => fits(room(unit).zh)));
  const candidates = [
    () => having((flat) => flat === typed.trim()),
    () => having((flat) => key !== '' && toKey(flat) === key),
    () => having((flat) => key !== '' && `-${toKey(flat)}`.endsWith(`-${key}`)),
    () => having((flat) => flat.includes(typed.trim()) || (key !== '' && toKey(flat).startsWith(`${key}-`))),
  ];
  return candidates.map((find) => find()).find((found) => found.length > 0) ?? [];
}
