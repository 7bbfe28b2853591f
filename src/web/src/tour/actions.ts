/** Runs one of the visitor's actions at a time, and keeps its status for the screen. */
import { shallowReactive } from 'vue';
import { signInAs } from '../base/demo.ts';
import { asRefused } from '../base/query.ts';
import type { Bilingual } from '../i18n/text.ts';
import { order } from './report.ts';
import { TEXTS } from './words.ts';

/** The staff's logins (`src/cli/demo/script/staff.rs`). The reviewer is the member who handles no slips. */
const LOGINS = { chair: 'zuzhang', reviewer: 'chengyuan2' };

export const action = shallowReactive<{ waiting: Bilingual | undefined; problem: string }>({
  waiting: undefined,
  problem: '',
});

// A page restored from the back/forward cache would otherwise still show the waiting message.
addEventListener('pageshow', ({ persisted }) => persisted && (action.waiting = undefined));

/** Loads the address afresh, even if only its fragment differs, because the user or the clock has changed. */
function visit(address: string, replacesPage: boolean): void {
  if (new URL(address, location.href).pathname === location.pathname) {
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

/** Signs in on each visit, because skipping ahead ends sessions. Returns the screen's address. */
export async function enterConsole(role: keyof typeof LOGINS, screen: string): Promise<string> {
  await signInAs(LOGINS[role]);
  return `/desk#/${screen}`;
}

export function restart(): Promise<void> {
  // Starting over also ends a job that the page is waiting for.
  action.waiting = undefined;

  return act(TEXTS.restarting, async () => {
    await order({ order: 'restart' });
    return '/';
  });
}
