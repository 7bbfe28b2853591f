/** Loads the list of homes. The server decides each home's state and next action. */
import type { paths } from '../../api/types.ts';
import type { Page, Schema } from '../../base/query.ts';
import { api, read } from '../client.ts';
import type { Role } from '../screen.ts';
import { readWhole } from '../whole.ts';

const ROUTE = '/api/v1/communities/{community}/polls/{poll}/homes';

export type PollPath = paths[typeof ROUTE]['get']['parameters']['path'];
export type Home = Schema<'VoterHome'>;
export type Summary = Schema<'HomesSummary'>;
export type Stairwell = Pick<Home, 'building' | 'stair'>;
export type HomesQuery = NonNullable<paths[typeof ROUTE]['get']['parameters']['query']>;
export type Filter = Pick<HomesQuery, 'q' | 'state' | 'mark' | 'building' | 'stair'>;

/** What the parts of the screen share. */
export interface ListContext {
  readonly path: PollPath;
  readonly summary: Summary;
  readonly roles: readonly Role[];
  /** Whether this user can still record deliveries and visits. */
  readonly mayRecord: boolean;
  readonly mayPrint: boolean;
}

export const readPage = (path: PollPath, query: HomesQuery): Promise<Page<Home>> =>
  read(api.GET(ROUTE, { params: { path, query } }));

export const readAll = (path: PollPath, query: HomesQuery): Promise<Home[]> =>
  readWhole((cursor) => readPage(path, { ...query, limit: 200, ...(cursor && { cursor }) }));

export const isSameStairwell = (one: Stairwell, other: Stairwell): boolean =>
  one.building === other.building && one.stair === other.stair;

export function groupByStairwell(homes: readonly Home[]): (Stairwell & { homes: Home[] })[] {
  const groups = new Map<string, Stairwell & { homes: Home[] }>();
  for (const home of homes) {
    const key = JSON.stringify([home.building, home.stair]);
    const group = groups.get(key) ?? { building: home.building, stair: home.stair, homes: [] };
    group.homes.push(home);
    groups.set(key, group);
  }
  return [...groups.values()];
}

export const isPostal = ({ requests = [] }: Home): boolean => requests.some((request) => request.has_address);

export const hasConflict = ({ visits }: Home): boolean => visits.some(({ conflicts }) => conflicts);
