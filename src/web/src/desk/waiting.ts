/** Tracks slow write requests, so that the console can show a "please wait" message. */
import { ref } from 'vue';

/** Requests that finish sooner than this show no message. */
const DELAY_MS = 1000;

export const waiting = ref(false);
let pendingCount = 0;
let timer = 0;

/**
 * Tracks a request until it completes. Only a write starts the timer, because screens show their own loading state for
 * reads. Reads that follow a write extend the wait.
 */
export async function trackRequest<T>(isWrite: boolean, request: Promise<T>): Promise<T> {
  if (isWrite && timer === 0) timer = window.setTimeout(() => (waiting.value = true), DELAY_MS);
  pendingCount += 1;

  try {
    return await request;
  } finally {
    pendingCount -= 1;
    // Defer the check, because a follow-up request may start straight after this response.
    window.setTimeout(() => {
      if (pendingCount > 0) return;
      window.clearTimeout(timer);
      timer = 0;
      waiting.value = false;
    });
  }
}
