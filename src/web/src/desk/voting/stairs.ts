/** Loads turnout by stairwell. */
import { asRefused, type Schema } from '../../base/query.ts';
import { api } from '../client.ts';

/** Loads turnout sorted by building and stairwell. There are no stairwells before voting opens. */
export async function readTurnout(community: string, poll: string): Promise<Schema<'Stairs'>> {
  try {
    const turnout = await api.GET('/api/v1/communities/{community}/polls/{poll}/turnout', {
      params: { path: { community, poll } },
    });
    turnout.stairs.sort((one, other) =>
      `${one.building} ${one.stair}`.localeCompare(`${other.building} ${other.stair}`, 'zh', { numeric: true }),
    );
    return turnout;
  } catch (reason) {
    if (['voters_not_frozen', 'not_open_yet'].includes(asRefused(reason).code)) return { stairs: [] };
    throw reason;
  }
}
