/** Decides who is offered a home's next action, and where it is done. The server enforces the permissions. */
import { linkTo } from '../link.ts';
import { linkToFlat } from '../roll/flats.ts';
import { mayOpen } from '../screens.ts';
import type { Home, ListContext } from './homes.ts';

export function mayAct({ action }: Home, { roles, summary, mayRecord, mayPrint }: ListContext): boolean {
  if (summary.participation === 'conflict') return false;

  switch (action) {
    case 'print_paper':
    case 'replace_paper':
    case 'hand_over_paper':
      return mayPrint;
    case 'replace_slip':
      return mayRecord && roles.includes('chair');
    case 'review':
      return mayOpen('claims', roles);
    case 'call':
      return true;
    default:
      return mayRecord;
  }
}

export function linkToRegistration({ registration }: Home, { path, roles }: ListContext): string | undefined {
  if (!registration?.number || !mayOpen('claims', roles)) return undefined;
  return `${linkTo('claims', path.community)}?claim=${registration.number}`;
}

/** Returns the screen for a home's next action, unless it is done in the list. */
export function linkToAction(home: Home, context: ListContext): string | undefined {
  const { community, poll } = context.path;
  switch (home.action) {
    case 'review':
      return linkToRegistration(home, context) ?? linkTo('claims', community);
    case 'hand_over_paper':
      // A ballot that was asked for is delivered alone, and the others by stairwell.
      return home.state === 'wants_paper' ? linkToFlat(community, home) : linkTo('papers', community, poll);
    default:
      return undefined;
  }
}
