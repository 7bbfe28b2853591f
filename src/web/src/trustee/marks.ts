/**
 * Stores digests of what a key has replied to and signed in localStorage, without any secrets. A page cannot update the
 * key file that it opened, so these digests stop an older copy from signing something different.
 */
import type { Lock } from '../participants/custody.ts';

interface Marks {
  /** Digests of the messages of rounds 1 and 2. */
  readonly answered?: readonly string[];
  readonly lock?: Lock;
}

const storageKey = (identity: string): string => `yepiao.lock/${identity}`;

export function readMarks(identity: string): Marks {
  try {
    return JSON.parse(localStorage.getItem(storageKey(identity)) ?? '{}') as Marks;
  } catch {
    // Storage is blocked, so nothing can have been saved.
    return {};
  }
}

/** Saves the marks, and returns whether that succeeded. */
export function saveMarks(identity: string, marks: Marks): boolean {
  try {
    localStorage.setItem(storageKey(identity), JSON.stringify({ ...readMarks(identity), ...marks }));
    return true;
  } catch {
    return false;
  }
}
