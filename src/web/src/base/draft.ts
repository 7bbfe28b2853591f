/**
 * Saves form drafts in session storage, because a phone may unload the page while the user reads an SMS or takes a
 * photo. A draft lasts until the tab is closed or the form is submitted, and at most one day.
 */
import { watch } from 'vue';
import { forget, remember, remembered } from './memory.ts';

const MAX_AGE_MS = 24 * 3_600_000;

type Fields = { [name: string]: unknown };
const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

/** Restores only values of the expected type, because an older version of the page may have saved the draft. */
function fill(fields: Fields, saved: Fields): void {
  for (const [name, value] of Object.entries(fields)) {
    const savedValue = saved[name];
    if (isObject(value) && isObject(savedValue)) fill(value, savedValue);
    else if (typeof savedValue === typeof value) fields[name] = savedValue;
  }
}

const toKey = (name: string, page = location.pathname): string => `yepiao.draft.${page}.${name}`;

/** Prefills a form on another page, unless this tab already has a draft for it. */
export function suggestDraft(page: string, name: string, fields: object): void {
  const key = toKey(name, page);
  if (remembered(key) === undefined) remember(key, JSON.stringify({ at: Date.now(), fields }));
}

/** Deletes the draft of a form that is not on screen. */
export const forgetDraft = (name: string): void => forget(toKey(name));

/** Restores a draft into a reactive object and saves every change. Returns a function that deletes the draft. */
export function keepDraft(name: string, fields: object): () => void {
  const key = toKey(name);
  try {
    const draft = JSON.parse(remembered(key) ?? '{}') as { at?: number; fields?: Fields };
    const age = Date.now() - (draft.at ?? 0);
    if (age >= 0 && age < MAX_AGE_MS && isObject(draft.fields)) fill(fields as Fields, draft.fields);
  } catch {
    // Ignore a malformed draft.
  }

  const stop = watch(fields, () => remember(key, JSON.stringify({ at: Date.now(), fields })), { deep: true });
  return () => {
    stop();
    forget(key);
  };
}
