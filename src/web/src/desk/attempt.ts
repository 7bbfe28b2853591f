/**
 * Names an attempt to renew the session until its answer has arrived. If the answer is lost, the browser still has the
 * cookie that the service has used up; by this name the service tells the repetition from a thief's. Every tab and
 * every later opening has to know it.
 */
const KEY = 'yepiao.renewal';

let attempt: string | undefined;

/** The name of the attempt that has no answer yet, or a new one. */
export function beginAttempt(): string {
  attempt ??= crypto.getRandomValues(new Uint32Array(4)).join('-');
  try {
    attempt = localStorage.getItem(KEY) ?? attempt;
    localStorage.setItem(KEY, attempt);
  } catch {
    // Without storage it lasts as long as the page.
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
