/** Lets a step control the page header while the step is mounted. */
import { computed, onBeforeUnmount, shallowRef } from 'vue';
import type { Bilingual } from '../i18n/text.ts';

export interface Head {
  /** Shown between the Back button and the reading tools, and in the document title. */
  readonly title?: Bilingual | undefined;
  /** Overrides the Back button, which normally leaves the screen. */
  readonly back?: (() => void) | undefined;
  /** Shows the community's name instead of the Back button, for a final screen with its own link in the footer. */
  readonly isEnd?: boolean | undefined;
}

const readers = shallowRef<readonly (() => Head | undefined)[]>([]);

/** The header of the most recently mounted step. While it is set, the page hides its own tabs and heading. */
export const head = computed(() =>
  readers.value
    .map((read) => read())
    .filter(Boolean)
    .pop(),
);

/** Call this in a component's setup. `read` may use reactive state, and returns `undefined` for the default header. */
export function useHead(read: () => Head | undefined): void {
  readers.value = [...readers.value, read];
  onBeforeUnmount(() => (readers.value = readers.value.filter((other) => other !== read)));
}
