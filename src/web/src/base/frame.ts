/** Lets a step of a screen decide what the page's head shows, for as long as the step is mounted. */
import { computed, onBeforeUnmount, shallowRef } from 'vue';
import type { Said } from '../audit/said.ts';

export interface Head {
  /** Stands between 返回 and the reading tools, and in the document's title. */
  readonly title?: Said | undefined;
  /** What 返回 does, in place of leaving the screen. */
  readonly back?: (() => void) | undefined;
  /** Shows the estate's name and no 返回, for a screen whose foot leads on. */
  readonly isEnd?: boolean | undefined;
}

const readers = shallowRef<readonly (() => Head | undefined)[]>([]);

/** The head of the step that was set up last. While there is one, the page shows no tabs and no heading of its own. */
export const head = computed(() =>
  readers.value
    .map((read) => read())
    .filter(Boolean)
    .pop(),
);

/**
 * Call this in a component's setup. `read` may depend on its state, and returns `undefined` to leave the head alone.
 */
export function useHead(read: () => Head | undefined): void {
  readers.value = [...readers.value, read];
  onBeforeUnmount(() => (readers.value = readers.value.filter((other) => other !== read)));
}
