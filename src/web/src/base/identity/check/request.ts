/** Requests the digits for a live check, and keeps asking for its outcome. */
import { onBeforeUnmount, shallowRef, type Ref } from 'vue';
import { fetchJson, type Refused } from '../../api.ts';
import { asRefused, type Schema } from '../../query.ts';

const POLL_INTERVAL_MS = 2000;

export const requestCheck = (community: string, body: Schema<'NewCheckRequest'>): Promise<Schema<'CheckRequest'>> =>
  fetchJson(`communities/${encodeURIComponent(community)}/owner/check-requests`, { body });

/** Runs `ask` now, and then regularly while the page is visible. Returns why the last attempt failed, if it did. */
export function usePolling(ask: () => Promise<void>): Readonly<Ref<Refused | undefined>> {
  const problem = shallowRef<Refused>();
  let isAsking = false;
  let pausedUntil = 0;

  async function poll(): Promise<void> {
    if (isAsking || document.hidden || Date.now() < pausedUntil) return;

    isAsking = true;
    try {
      await ask();
      problem.value = undefined;
    } catch (reason) {
      problem.value = asRefused(reason);
      pausedUntil = Date.now() + problem.value.wait * 1000;
    } finally {
      isAsking = false;
    }
  }

  void poll();
  const timer = setInterval(() => void poll(), POLL_INTERVAL_MS);
  onBeforeUnmount(() => clearInterval(timer));
  return problem;
}
