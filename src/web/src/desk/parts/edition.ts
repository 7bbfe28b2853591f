/**
 * Editing something that a colleague, or another tab, may change meanwhile. The service refuses a change that was made
 * from an older version. Then the colleague's words are shown beside one's own, and neither replaces the other unseen.
 */
import { shallowRef, type ShallowRef } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Versioned } from '../client.ts';

export interface Edition<T> {
  /** What a colleague has saved since the fields were filled. */
  readonly theirs: ShallowRef<T | undefined>;
  /**
   * Sends a change with the version that the reader knows. `send` returns what is there afterwards, if the form stays
   * open.
   */
  readonly save: (send: (version: string) => Promise<Versioned<T> | undefined>) => Promise<void>;
  /** Puts the colleague's words into the fields. */
  readonly take: () => void;
}

/** What a form was filled from, as a text that can be compared and kept in a draft. */
export const sourceOf = (value: unknown): string => JSON.stringify(value) ?? '';

/** `fields.from` says what the fields were filled from (`sourceOf`); `read` gets what is there now. */
export function useEdition<T extends object>(
  seen: Versioned<T>,
  fields: { from: string },
  read: () => Promise<Versioned<T>>,
): Edition<T> {
  let { version } = seen;
  const theirs = shallowRef<T>();

  /** Returns whether it is something else than what the fields were filled from. */
  function compare(now: T): boolean {
    const source = sourceOf(now);
    if (source === fields.from) return false;
    fields.from = source;
    theirs.value = now;
    return true;
  }
  // The fields may be of an earlier day.
  compare(seen.value);

  return {
    theirs,
    take() {
      Object.assign(fields, theirs.value);
      theirs.value = undefined;
    },
    async save(send) {
      for (;;) {
        try {
          const after = await send(version);
          if (after) {
            version = after.version;
            fields.from = sourceOf(after.value);
          }
          theirs.value = undefined;
          return;
        } catch (reason) {
          if (!(reason instanceof Refused) || reason.code !== 'stale') throw reason;
          const now = await read();
          if (now.version === version) throw reason;
          version = now.version;
          // The same version also counts changes of other parts: those are no reason to ask.
          if (compare(now.value)) throw reason;
        }
      }
    },
  };
}
