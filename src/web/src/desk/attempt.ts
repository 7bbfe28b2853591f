/**
 * Stores the id of a session renewal until its response arrives. If the response is lost, the browser still holds a
 * cookie that the server has already consumed, and the id lets the server distinguish a retry from a stolen cookie. It
 * is in local storage because other tabs and later visits need it too.
 */
const KEY = 'yepiao.renewal';

let attempt: string | undefined;

/** Returns the id of the pending attempt, or creates one. */
export function beginAttempt(): string {
  attempt ??= crypto.getRandomValues(new Uint32Array(4)).join('-');
  try {
    attempt = localStorage.getItem(KEY) ?? attempt;
    localStorage.setItem(KEY, attempt);
  } catch {
    // Storage is unavailable, so the id lasts only until the page is closed.
  }
  return attempt;
}

export function endAttempt(): void {
  attempt = undefined;
  try {
    localStorage.removeItem(KEY);
  } catch {
    // Nothing was stored.
  }
}
