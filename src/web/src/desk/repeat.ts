/** Refreshes a screen while it waits for an action on another device. */
import { onBeforeUnmount } from 'vue';

const INTERVAL_MS = 10_000;

/** Calls `reload` periodically while `isWaiting` returns true and the page is visible. */
export function useRepeat(isWaiting: () => boolean, reload: () => unknown): void {
  const timer = setInterval(() => isWaiting() && !document.hidden && reload(), INTERVAL_MS);
  onBeforeUnmount(() => clearInterval(timer));
}
