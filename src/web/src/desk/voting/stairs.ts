/** Loads turnout by stairwell. */
import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import { unlessRefused } from '../parts/unless-refused.ts';

/** Loads turnout sorted by building and stairwell. There are no stairwells before voting opens. */
export async function readTurnout(community: string, poll: string): Promise<Schema<'Stairs'>> {
  const params = { path: { community, poll } };
  const request = api.GET('/api/v1/communities/{community}/polls/{poll}/turnout', { params });
  const turnout = await unlessRefused(request, 'voters_not_frozen', 'not_open_yet');

  turnout?.stairs.sort((one, other) =>
    `${one.building} ${one.stair}`.localeCompare(`${other.building} ${other.stair}`, 'zh', { numeric: true }),
  );
  return turnout ?? { stairs: [] };
}
