/** The actions that the tour's bar and its front page share. */
import { signInAs } from '../base/demo.ts';
import { act, action } from '../demo/action.ts';
import { order } from './report.ts';
import { TEXTS } from './words.ts';

/** The staff's logins (`src/cli/demo/script/staff.rs`). The reviewer is the member who handles no slips. */
const LOGINS = { chair: 'zuzhang', reviewer: 'chengyuan2' };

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
