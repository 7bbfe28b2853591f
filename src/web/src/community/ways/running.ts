/** The requests that this phone has made in the running polls. */
import type { OwnRequest } from '../../base/requests/request.ts';
import { loadSavedRequests } from '../../base/requests/tickets.ts';
import type { Community } from '../community.ts';

/** Oldest first. */
export async function loadLocalRequests({ polls }: Community): Promise<OwnRequest[]> {
  const running = polls.filter(({ state }) => state === 'announced' || state === 'open');
  const saved = await Promise.all(running.map(({ id }) => loadSavedRequests(id)));
  return saved
    .flat()
    .map(({ request }) => request)
    .reverse();
}
