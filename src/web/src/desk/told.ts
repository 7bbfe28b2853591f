/** The status message that confirms the last action, with an optional undo. */
import { shallowRef } from 'vue';
import type { Bilingual } from '../i18n/text.ts';

export interface Told {
  readonly words: Bilingual;
  readonly undo?: () => Promise<unknown>;
}

export const told = shallowRef<Told>();

/** Shows a status message until another replaces it or the screen changes. */
export function tell(words: Bilingual, undo?: () => Promise<unknown>): void {
  told.value = undo ? { words, undo } : { words };
}

export function quiet(): void {
  told.value = undefined;
}
