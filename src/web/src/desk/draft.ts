/** Stores unsubmitted form input. A draft survives a reload, but is lost on sign-out or when the tab is closed. */
import { nextTick, reactive, watch } from 'vue';
import { forget, parseStored, remember, remembered } from '../base/memory.ts';

const PREFIX = 'yepiao.desk.draft.';

export interface Draft<T> {
  /** The restored field values, or the initial ones if there was no draft. */
  readonly fields: T;
  /** Resets the fields. Call this after a successful submission. */
  readonly clear: () => void;
}

/** `name` must be unique to the item being edited, such as `objection/3`. */
export function useDraft<T extends object>(name: string, initial: T): Draft<T> {
  const key = PREFIX + name;
  // Take a deep copy, so that `clear` also resets nested arrays.
  const text = JSON.stringify(initial);
  const fields = reactive({ ...initial, ...parseStored<object>(text), ...parseStored<object>(remembered(key)) }) as T;
  watch(fields, (current) => remember(key, JSON.stringify(current)), { deep: true });

  return {
    fields,
    clear() {
      Object.assign(fields, initial, parseStored<object>(text));
      // Wait for the watcher, which would otherwise store the empty fields again.
      void nextTick(() => forget(key));
    },
  };
}

/** Prefills a form that is about to be opened, replacing its existing draft. */
export function saveDraft(name: string, fields: object): void {
  remember(PREFIX + name, JSON.stringify(fields));
}

/** Returns the fields stored by `saveDraft`, or an empty object. */
export const readDraft = (name: string): object => parseStored<object>(remembered(PREFIX + name)) ?? {};

export const forgetDraft = (name: string): void => forget(PREFIX + name);

/** Deletes all drafts in this tab. */
export function forgetDrafts(): void {
  try {
    for (const key of Object.keys(sessionStorage)) if (key.startsWith(PREFIX)) forget(key);
  } catch {
    // Storage is unavailable, so there are no drafts.
  }
}
