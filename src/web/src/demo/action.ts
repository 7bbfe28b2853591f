/** Runs one of the visitor's actions at a time in the demo and the tour, and keeps its status for the screen. */
import { shallowReactive } from 'vue';
import { asRefused } from '../base/query.ts';
import type { Bilingual } from '../i18n/text.ts';

export const action = shallowReactive<{ waiting: Bilingual | undefined; problem: string }>({
  waiting: undefined,
  problem: '',
});

// A page restored from the back/forward cache would otherwise still show the waiting message.
addEventListener('pageshow', ({ persisted }) => persisted && (action.waiting = undefined));

/** Loads the address afresh, even if only its fragment differs, because the user or the clock has changed. */
function visit(address: string, replacesPage: boolean): void {
  const { origin, pathname } = new URL(address, location.href);
  if (origin === location.origin && pathname === location.pathname) {
    history.pushState(null, '', address);
    location.reload();
  } else if (replacesPage) {
    location.replace(address);
  } else {
    location.assign(address);
  }
}

/** `work` returns the address to open next, or `undefined` to stay on the page. */
export async function act(
  waiting: Bilingual,
  work: () => Promise<string | undefined>,
  replacesPage = false,
): Promise<void> {
  if (action.waiting) return;

  action.waiting = waiting;
  action.problem = '';
  try {
    const address = await work();
    if (address) return visit(address, replacesPage);
  } catch (reason) {
    action.problem = asRefused(reason).message;
  }
  action.waiting = undefined;
}
