/** Storage that outlives the tab. The pages also work in a browser that forbids storage. */
import { parseStored } from './memory.ts';

export function readFromDevice(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Returns a list that was stored as JSON, or an empty one if it is missing or damaged. */
export function readListFromDevice<Item>(key: string): Item[] {
  const stored = parseStored(readFromDevice(key));
  return Array.isArray(stored) ? (stored as Item[]) : [];
}

/** Stores the value, or removes it if it is `undefined`. Returns false if storage is full or forbidden. */
export function saveOnDevice(key: string, value: string | undefined): boolean {
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
    return true;
  } catch {
    return false;
  }
}
