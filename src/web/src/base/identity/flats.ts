/**
 * Parses a typed address and finds matching flats. Matching runs in the browser, so the server never learns which flat
 * a user searches for.
 */
import { stripEnglishLabels, toBuildingKey } from '../spelling.ts';
import { toAddress, type Address } from './identity.ts';

const listNumbers = (text: string): string[] =>
  (
    stripEnglishLabels(text)
      .toLowerCase()
      .match(/[a-z]+|\d+/g) ?? []
  ).map((part) => part.replace(/^0+(?=\d)/, ''));
const toNumberKey = (...texts: string[]): string => texts.flatMap(listNumbers).join('-');
/** Converts a Chinese building number to digits, keeping it separate from the numbers that follow. */
const toSearchKey = (text: string): string => toNumberKey(toBuildingKey(text.replace(/[栋幢座楼#]/, '$& ')));

/** A leading stairwell keeps its label, because its number would otherwise be read as a building. */
const toPlainAddress = (typed: string): string => (/^\s*stairwell/i.test(typed) ? typed : stripEnglishLabels(typed));

/** Splits addresses such as `3-2-501` and `3 501`. Other formats are left for the server to parse. */
export function readAddress(typed: string): Address {
  const [, building = '', stair = '', room] =
    /^(\d+)[-\s]+(?:(\d\d?)[-\s]+)?(\d{3,4})$/.exec(toPlainAddress(typed)) ?? [];
  return room ? { building, stair, room } : toAddress({ room: typed.trim() });
}

/** Finds the buildings that match the start of a typed address. Matches on the full name take priority. */
export function matchBuildings(typed: string, buildings: readonly string[]): string[] {
  if (buildings.length === 1) return [...buildings];
  const named = buildings.filter((name) => /[^0-9A-Za-z]/.test(name) && typed.trim().startsWith(name));
  const key = `${toSearchKey(typed)}-`;
  return named.length > 0 ? named : buildings.filter((name) => name === '' || key.startsWith(`${toNumberKey(name)}-`));
}

/** Finds the flats whose numbers start with the typed text, even if it omits the stairwell or building. */
export function matchFlats(typed: string, flats: readonly Address[]): Address[] {
  const key = toSearchKey(typed);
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
 * Resolves a partial address such as `501` or `3-501` if exactly one flat matches. The server needs the full address.
 */
export function findLoneFlat(typed: string, flats: readonly Address[]): Address | undefined {
  if (!/^(?:\d+[-\s栋幢号楼#]+)?\d{3,4}室?$/.test(toPlainAddress(typed))) return undefined;
  const [first, second] = flats.filter(({ building, room }) =>
    [toNumberKey(room), toNumberKey(building, room)].includes(toNumberKey(typed)),
  );
  return second ? undefined : first;
}
