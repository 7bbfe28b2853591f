/** The actions that apply to several homes at once. */
import { randomKey } from '../../base/form.ts';
import type { Schema } from '../../base/query.ts';
import { isDone } from '../../doors/homes.ts';
import { groupByStair } from '../../doors/stairs.ts';
import { api } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import type { Home } from './homes.ts';

/** The server's limits for one request. */
const MAX_BALLOTS = 500;
const MAX_DELIVERIES = 200;

const isOutstanding = (home: Home): boolean => !isDone(home) && !home.is_owner_unknown;

/** A replacement, or a postal ballot whose address is not approved, needs a word with the owner first. */
export const canPrint = (home: Home): boolean =>
  isOutstanding(home) && home.state !== 'has_paper' && home.action !== 'replace_paper' && !awaitsAnswer(home);

const awaitsAnswer = ({ state, action }: Home): boolean => state === 'wants_paper' && action === 'answer_request';

export const canTick = (home: Home): boolean => isOutstanding(home) && home.action !== 'print_paper';

export const canDeliver = ({ delivery }: Home): boolean => delivery === 'waiting';

/** Returns the homes for one print job. A stairwell stays whole if it can, because it has one signature list. */
export function takePrintJob(homes: readonly Home[]): Home[] {
  const job: Home[] = [];
  for (const stairwell of groupByStair(homes)) {
    if (job.length > 0 && job.length + stairwell.length > MAX_BALLOTS) break;
    job.push(...stairwell);
  }
  return job.slice(0, MAX_BALLOTS);
}

export async function changeTicks(path: PollPath, homes: readonly Home[], change: 'tick' | 'untick'): Promise<void> {
  for (const neighbours of groupByStair(homes)) {
    const [{ building, stair }] = neighbours;
    const body = { building, stair, [change]: neighbours.map(({ number }) => number) };
    await api.POST('/api/v1/communities/{community}/polls/{poll}/ticks', { params: { path }, body });
  }
}

/** Returns the ids of the new records. */
export async function recordDeliveries(
  path: PollPath,
  homes: readonly Home[],
  details: Omit<Schema<'NewDeliveries'>, 'voters'>,
): Promise<string[]> {
  const ids: string[] = [];
  for (let start = 0; start < homes.length; start += MAX_DELIVERIES) {
    const voters = homes.slice(start, start + MAX_DELIVERIES).map(({ number }) => number);
    const { deliveries } = await api.POST('/api/v1/communities/{community}/polls/{poll}/homes/deliveries', {
      params: { path, header: { 'Idempotency-Key': randomKey() } },
      body: { voters, ...details },
    });
    ids.push(...deliveries);
  }
  return ids;
}
