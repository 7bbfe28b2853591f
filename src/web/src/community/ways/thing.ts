import { describeRequest, isPending, type OwnRequest } from '../../base/requests/request.ts';
import type { CardRow } from '../me/thing.ts';

/** Converts a request to a My Home row. It has no link, because there are no further details. */
export function toCardRow(request: OwnRequest): CardRow {
  const { title, tag, tone, line } = describeRequest(request);
  return { title, at: request.since, tag: { words: tag, tone }, lines: [line] };
}

const linkToRequest = ({ way, poll }: OwnRequest): string =>
  `#/${way === 'slip' || way === 'paper' ? way : 'away'}/${poll}`;

/**
 * Returns one row per request screen, including completed requests. If a screen has several, a pending request takes
 * priority, then the latest.
 */
export function toRequestRows(requests: readonly OwnRequest[]): CardRow[] {
  const done = requests.filter((request) => !isPending(request) && !request.voting_over);
  const requestsByLink = new Map(
    [...done, ...requests.filter(isPending)].map((request) => [linkToRequest(request), request]),
  );
  return [...requestsByLink].map(([href, request]) => ({ ...toCardRow(request), href }));
}
