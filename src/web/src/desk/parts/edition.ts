/**
 * Handles edit conflicts. The server rejects changes based on an outdated version. The user then sees both versions, so
 * neither is overwritten silently.
 */
import { shallowRef, type ShallowRef } from 'vue';
import { Refused } from '../../base/api.ts';
import type { Versioned } from '../client.ts';

export interface Edition<T> {
  /** The version that someone else saved after this form was loaded. */
  readonly theirs: ShallowRef<T | undefined>;
  /** Saves a change against the last version the user saw. If the form stays open, `send` returns the new version. */
  readonly save: (send: (version: string) => Promise<Versioned<T> | undefined>) => Promise<void>;
  /** Replaces the user's input with the other version. */
  readonly take: () => void;
}

/** Serialises a form's original data, so that it can be compared and stored in a draft. */
export const sourceOf = (value: unknown): string => JSON.stringify(value) ?? '';

/** `fields.from` holds the form's original data (see `sourceOf`), and `read` fetches the latest version. */
export function useEdition<T extends object>(
  initial: Versioned<T>,
  fields: { from: string },
  read: () => Promise<Versioned<T>>,
): Edition<T> {
  let { version } = initial;
  const theirs = shallowRef<T>();

  /** Records a conflict if `latest` differs from the form's original data, and returns whether it does. */
  function detectConflict(latest: T): boolean {
    const source = sourceOf(latest);
    if (source === fields.from) return false;

    fields.from = source;
    theirs.value = latest;
    return true;
  }

  // The fields may have been restored from an old draft.
  detectConflict(initial.value);

  return {
    theirs,
    take() {
      Object.assign(fields, theirs.value);
      theirs.value = undefined;
    },
    async save(send) {
      for (;;) {
        try {
          const saved = await send(version);
          if (saved) {
            version = saved.version;
            fields.from = sourceOf(saved.value);
          }
          theirs.value = undefined;
          return;
        } catch (reason) {
          if (!(reason instanceof Refused) || reason.code !== 'stale') throw reason;

          const latest = await read();
          if (latest.version === version) throw reason;
          version = latest.version;
          // The version also changes when unrelated data is edited. In that case, retry without asking.
          if (detectConflict(latest.value)) throw reason;
        }
      }
    },
  };
}
