/**
 * Figures without areas (protocol.md Part I, 22). Inside the audit, every voter of a public document has an area of 1,
 * which lets the checks for weights run on head counts.
 */
import { Reader, writeSorted, type Json } from '../crypto/json.ts';
import { wholeNumber } from './json.ts';

/** A public record has head counts and the verdict on area. A full one has exact areas too. */
export type Edition = 'public' | 'full';

/** Finds weights by their shape, so that one that is added to a document later cannot be forgotten. */
function replaceWeights(value: unknown, replace: (weight: { readonly people: unknown }) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => replaceWeights(item, replace));
  if ('people' in value) return replace(value);
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, replaceWeights(field, replace)]));
}

/** Returns the same figures with an area of 1 for each voter. */
export const withUnitAreas = <T>(value: T): T => replaceWeights(value, ({ people }) => ({ people, area: people })) as T;

/** Returns JSON with the figures of an edition. */
export const showInEdition = <T extends object | Json>(edition: Edition, value: T): T =>
  edition === 'full' ? value : (replaceWeights(value, ({ people }) => ({ people })) as T);

/** Reads a document in head counts as if each voter had an area of 1. Throws a `Fault` if it has an area. */
export function readInHeadCounts<T>(document: Json, read: (reader: Reader) => T): T {
  const filled = replaceWeights(document, (weight) => {
    const people = wholeNumber(new Reader(weight as Json).fields(['people']).people);
    return { people, area: people };
  });
  return read(new Reader(filled as Json));
}

export const hasSameHeadCounts = (exact: Json, headCounts: Json): boolean =>
  writeSorted(showInEdition('public', exact)) === writeSorted(headCounts);
