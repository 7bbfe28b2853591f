/**
 * Stores digests of what a key has replied to and signed in localStorage, without any secrets. A page cannot update the
 * key file that it opened, so these digests stop an older copy from signing something different.
 */
import { readFromDevice, saveOnDevice } from '../base/device-memory.ts';
import { parseStored } from '../base/memory.ts';
import type { Lock } from '../participants/custody.ts';

interface Marks {
  /** Digests of the messages of rounds 1 and 2. */
  readonly answered?: readonly string[];
  readonly lock?: Lock;
}

const storageKey = (identity: string): string => `yepiao.lock/${identity}`;

export const readMarks = (identity: string): Marks => parseStored<Marks>(readFromDevice(storageKey(identity))) ?? {};

/** Saves the marks, and returns whether that succeeded. */
export const saveMarks = (identity: string, marks: Marks): boolean =>
  saveOnDevice(storageKey(identity), JSON.stringify({ ...readMarks(identity), ...marks }));
