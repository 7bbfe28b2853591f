/** Whether the service has been busy with a change for so long that the reader wonders: then the desk says so. */
import { ref } from 'vue';

/** Shorter waits need no word. */
const PATIENCE = 1000;

export const waiting = ref(false);
let running = 0;
let timer = 0;

/**
 * Counts a request until it is answered. What is read after a change, to show it, belongs to the wait; reading alone
 * says so itself.
 */
export async function counted<T>(changes: boolean, request: Promise<T>): Promise<T> {
  if (changes && timer === 0) timer = window.setTimeout(() => (waiting.value = true), PATIENCE);
  running += 1;
  try {
    return await request;
  } finally {
    running -= 1;
    // The next request of the same change begins right after this answer.
    window.setTimeout(() => {
      if (running > 0) return;
      window.clearTimeout(timer);
      [timer, waiting.value] = [0, false];
    });
  }
}
