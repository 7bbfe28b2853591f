/**
 * Stores the id of a session renewal until its response arrives. If the response is lost, the browser still holds a
 * cookie that the server has already consumed, and the id lets the server distinguish a retry from a stolen cookie. It
 * is in local storage because other tabs and later visits need it too.
 */
import { readFromDevice, saveOnDevice } from '../base/device-memory.ts';

const KEY = 'yepiao.renewal';

let attempt: string | undefined;

/** Returns the id of the pending attempt, or creates one. */
export function beginAttempt(): string {
  // Without storage, the id lasts only until the page is closed.
  attempt = readFromDevice(KEY) ?? attempt ?? crypto.getRandomValues(new Uint32Array(4)).join('-');
  saveOnDevice(KEY, attempt);
  return attempt;
}

export function endAttempt(): void {
  attempt = undefined;
  saveOnDevice(KEY, undefined);
}
