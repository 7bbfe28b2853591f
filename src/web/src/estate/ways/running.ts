/** The requests that this phone has made in the running polls. */
import type { OwnRequest } from '../../base/requests/request.ts';
import { loadKeptRequests } from '../../base/requests/tickets.ts';
import type { Estate } from '../estate.ts';

/** Oldest first. */
export async function loadRequestsOfPhone({ polls }: Estate): Promise<OwnRequest[]> {
  const running = polls.filter(({ state }) => state === 'announced' || state === 'open');
  const kept = await Promise.all(running.map(({ id }) => loadKeptRequests(id)));
  return kept
    .flat()
    .map(({ request }) => request)
    .reverse();
}
