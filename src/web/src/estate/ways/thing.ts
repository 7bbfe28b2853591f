import { describeRequest, type OwnRequest } from '../../base/requests/request.ts';
import type { Thing } from '../me/thing.ts';

/** A request as a row of 我家. The row says all there is, so it has no link. */
export function toThing(request: OwnRequest): Thing {
  const { title, tag, tone, line } = describeRequest(request);
  return { title, at: request.since, tag: { words: tag, tone }, lines: [line] };
}
