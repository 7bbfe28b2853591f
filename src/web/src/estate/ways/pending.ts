/** The requests that still wait: those made on this phone, and those of the owner who is signed in. */
import { isPending, type OwnRequest } from '../../base/requests/request.ts';
import { loadKeptRequests } from '../../base/requests/tickets.ts';
import type { Estate } from '../estate.ts';
import type { Thing } from '../me/thing.ts';
import { toThing } from './thing.ts';

export async function loadRequestsOfPhone({ polls }: Estate): Promise<OwnRequest[]> {
  const running = polls.filter(({ state }) => state === 'announced' || state === 'open');
  const kept = await Promise.all(running.map(({ id }) => loadKeptRequests(id)));
  return kept.flat().map(({ request }) => request);
}

const linkToRequest = ({ way, poll }: OwnRequest): string => `#/${way === 'slip' || way === 'paper' ? way : 'away'}/${poll}`;

/** One row for each screen that shows a pending request. */
export function toPendingThings(requests: readonly OwnRequest[]): Thing[] {
  const requestsByLink = new Map(requests.filter(isPending).map((request) => [linkToRequest(request), request]));
  return [...requestsByLink].map(([href, request]) => ({ ...toThing(request), href }));
}
