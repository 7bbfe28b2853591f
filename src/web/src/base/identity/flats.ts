/**
 * Reads a typed address, and finds the flats that it may mean. The matching is done here, so the service never learns
 * which flat somebody looks for.
 */
import { toBuildingKey } from '../spelling.ts';
import { toAddress, type Address } from './identity.ts';

const listNumbers = (text: string): string[] =>
  (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[a-z]+|\d+/g) ?? []
  ).map((part) => part.replace(/^0+(?=\d)/, ''));
const toNumberKey = (...texts: string[]): string => texts.flatMap(listNumbers).join('-');
/** A Chinese number of a building becomes digits, and stays apart from what follows. */
const toTypedKey = (text: string): string => toNumberKey(toBuildingKey(text.replace(/[栋幢座楼#]/, '$& ')));

/** Divides `3-2-501` and `3 501`. The service reads every other spelling, as a whole. */
export function readAddress(typed: string): Address {
  const [, building = '', stair = '', room] =
    /^(\d+)[-\s]+(?:(\d\d?)[-\s]+)?(\d{3,4})$/.exec(typed.normalize('NFKC').trim()) ?? [];
  return room ? { building, stair, room } : toAddress({ room: typed.trim() });
}

/**
 * The buildings that the beginning of a typed address may name. Those whose whole name was typed exclude the others.
 */
export function matchBuildings(typed: string, buildings: readonly string[]): string[] {
  if (buildings.length === 1) return [...buildings];
  const named = buildings.filter((name) => /[^0-9A-Za-z]/.test(name) && typed.trim().startsWith(name));
  const key = `${toTypedKey(typed)}-`;
  return named.length > 0 ? named : buildings.filter((name) => name === '' || key.startsWith(`${toNumberKey(name)}-`));
}

/** The flats whose numbers begin as typed, also if the stair or the building was left out. */
export function matchFlats(typed: string, flats: readonly Address[]): Address[] {
  const key = toTypedKey(typed);
  const match = (toKey: (flat: Address) => string): Address[] => flats.filter((flat) => toKey(flat).startsWith(key));
  const matches = [
    ...match(({ building, stair, room }) => toNumberKey(building, stair, room)),
    ...match(({ building, room }) => toNumberKey(building, room)),
    ...match(({ stair, room }) => toNumberKey(stair, room)),
    ...match(({ room }) => toNumberKey(room)),
  ];
  return [...new Set(matches)];
}

/**
 * The flat that `501` or `3-501` names, if only one fits. The service would not find it without its building and stair.
 */
export function findLoneFlat(typed: string, flats: readonly Address[]): Address | undefined {
  if (!/^(?:\d+[-\s栋幢号楼#]+)?\d{3,4}室?$/.test(typed.normalize('NFKC').trim())) return undefined;
  const [first, second] = flats.filter(({ building, room }) =>
    [toNumberKey(room), toNumberKey(building, room)].includes(toNumberKey(typed)),
  );
  return second ? undefined : first;
}
