/**
 * Saves form drafts in session storage, because a phone may unload the page while the user reads an SMS or takes a
 * photo. A draft lasts until the tab is closed or the form is submitted, and at most one day.
 */
import { watch } from 'vue';
import { forget, parseStored, remember, remembered } from './memory.ts';

export const DRAFT_LIFE_MS = 24 * 3_600_000;

type Fields = { [name: string]: unknown };
interface Draft {
  readonly at: number;
  readonly fields: Fields;
  /** Set until the user changes a prefilled form. */
  readonly isSuggested?: boolean;
}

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

/** Returns a draft unless it is malformed or has expired. */
function readDraft(key: string): Draft | undefined {
  const draft = parseStored<Draft>(remembered(key));
  const age = Date.now() - (draft?.at ?? NaN);
  return age >= 0 && age < DRAFT_LIFE_MS && isObject(draft?.fields) ? draft : undefined;
}

/** Whether the user has changed a form on another page. */
export function isDraftEdited(page: string, name: string): boolean {
  const draft = readDraft(toKey(name, page));
  return draft !== undefined && !draft.isSuggested;
}

/** Prefills a form on another page, replacing any draft. */
export function suggestDraft(page: string, name: string, fields: object): void {
  remember(toKey(name, page), JSON.stringify({ at: Date.now(), fields, isSuggested: true }));
}

/** Deletes the draft of a form that is not on screen. */
export const forgetDraft = (name: string, page?: string): void => forget(toKey(name, page));

/** Restores a draft into a reactive object and saves every change. Returns a function that deletes the draft. */
export function keepDraft(name: string, fields: object): () => void {
  const key = toKey(name);
  fill(fields as Fields, readDraft(key)?.fields ?? {});

  const stop = watch(fields, () => remember(key, JSON.stringify({ at: Date.now(), fields })), { deep: true });
  return () => {
    stop();
    forget(key);
  };
}
