/** Submits a form at most once, even if a response is lost and the page is reloaded before the retry. */
import { nextTick, reactive } from 'vue';
import { Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { randomKey } from '../../base/form.ts';
import type { Kept } from '../parts/kept.ts';

interface Requests<Body, Made> {
  readonly file: (body: Body, headers: Record<string, string>) => Promise<Made>;
  readonly withdraw: (made: Made) => Promise<unknown>;
}

/** Whether the server refused the request itself, so that repeating it cannot help. */
export const isFinalRefusal = (reason: unknown): reason is Refused =>
  reason instanceof Refused && reason.status >= 400 && reason.status < 500 && ![408, 429].includes(reason.status);

export function useFileOnce<Body, Made extends Kept = Kept>(
  draft: string,
  { file, withdraw }: Requests<Body, Made>,
): (body: Body) => Promise<Made> {
  /** The last attempt, for as long as its outcome is unknown. */
  const attempt = reactive({ key: '', body: '' });
  const forgetAttempt = keepDraft(`attempt.${draft}`, attempt);
  const send = (): Promise<Made> => file(JSON.parse(attempt.body) as Body, { 'Idempotency-Key': attempt.key });

  /** The server treats a changed body as a new form, and only a repeat reveals the secret of the earlier one. */
  async function withdrawEarlier(): Promise<void> {
    try {
      await withdraw(await send());
    } catch (reason) {
      if (!isFinalRefusal(reason)) throw reason;
    }
  }

  return async (body) => {
    const text = JSON.stringify(body);
    if (text !== attempt.body) {
      if (attempt.body) await withdrawEarlier();
      Object.assign(attempt, { key: randomKey(), body: text });
      // The attempt must be saved before it is sent.
      await nextTick();
    }

    try {
      const made = await send();
      forgetAttempt();
      return made;
    } catch (reason) {
      if (isFinalRefusal(reason)) attempt.body = '';
      throw reason;
    }
  };
}
