import { describeRequest, isPending, type OwnRequest } from '../../base/requests/request.ts';
import type { Thing } from '../me/thing.ts';

/** A request as a row of 我家. The row says all there is, so it has no link. */
export function toThing(request: OwnRequest): Thing {
  const { title, tag, tone, line } = describeRequest(request);
  return { title, at: request.since, tag: { words: tag, tone }, lines: [line] };
}

const linkToRequest = ({ way, poll }: OwnRequest): string =>
  `#/${way === 'slip' || way === 'paper' ? way : 'away'}/${poll}`;

/**
 * One row for each screen that shows a request, also once it is done. Of several, a pending one is shown, or else the
 * last.
 */
export function toRequestThings(requests: readonly OwnRequest[]): Thing[] {
  const done = requests.filter((request) => !isPending(request) && !request.voting_over);
  const requestsByLink = new Map(
    [...done, ...requests.filter(isPending)].map((request) => [linkToRequest(request), request]),
  );
  return [...requestsByLink].map(([href, request]) => ({ ...toThing(request), href }));
}
