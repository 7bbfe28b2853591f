/** What somebody typed and has not sent yet. Outlives a reload of the page, but not the tab, nor signing out. */
import { nextTick, reactive, watch } from 'vue';
import { forget, remember, remembered } from '../base/memory.ts';

const PREFIX = 'yepiao.desk.draft.';

export interface Draft<T> {
  /** The fields as they were typed before a reload, else fresh ones. */
  readonly fields: T;
  /** Empties the fields, once the service has taken them. */
  readonly clear: () => void;
}

/** `name` has to differ for each thing that is written, e.g. `objection/3`. */
export function useDraft<T extends object>(name: string, fresh: T): Draft<T> {
  const key = PREFIX + name;
  // A copy, so that lists within the fields are empty again after `clear`.
  const text = JSON.stringify(fresh);
  const fields = reactive({ ...fresh, ...parsed(text), ...parsed(remembered(key)) }) as T;
  watch(fields, (now) => remember(key, JSON.stringify(now)), { deep: true });
  return {
    fields,
    clear() {
      Object.assign(fields, fresh, parsed(text));
      // After the watcher, which would store the empty fields.
      void nextTick(() => forget(key));
    },
  };
}

/** Leaves fields for a screen that is opened next, in place of what it had. */
export function saveDraft(name: string, fields: object): void {
  remember(PREFIX + name, JSON.stringify(fields));
}

/** What `saveDraft` left, or nothing. */
export const readDraft = (name: string): object => parsed(remembered(PREFIX + name));

function parsed(text: string | undefined): object {
  if (text === undefined) return {};
  try {
    return JSON.parse(text) as object;
  } catch {
    return {};
  }
}

/** Forgets what anybody typed in this tab. */
export function forgetDrafts(): void {
  try {
    for (const key of Object.keys(sessionStorage)) if (key.startsWith(PREFIX)) forget(key);
  } catch {
    // The browser forbids storage, so there are none.
  }
}
