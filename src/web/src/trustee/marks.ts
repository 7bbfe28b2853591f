/**
 * What this browser remembers of a key beyond the tab: digests of what it answered and signed, and no secret. A page
 * cannot change the key file that it opened, so these hold an older copy of the file to the same promises.
 */
import type { Lock } from '../participants/custody.ts';

interface Marks {
  /** Digests of the messages of rounds 1 and 2. */
  readonly answered?: readonly string[];
  readonly lock?: Lock;
}

const nameOf = (identity: string): string => `yepiao.lock/${identity}`;

export function readMarks(identity: string): Marks {
  try {
    return JSON.parse(localStorage.getItem(nameOf(identity)) ?? '{}') as Marks;
  } catch {
    // Storage is forbidden, so nothing was noted.
    return {};
  }
}

/** Returns whether the browser took them. */
export function noteMarks(identity: string, marks: Marks): boolean {
  try {
    localStorage.setItem(nameOf(identity), JSON.stringify({ ...readMarks(identity), ...marks }));
    return true;
  } catch {
    return false;
  }
}
