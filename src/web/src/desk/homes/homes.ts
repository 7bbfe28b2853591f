/** Loads the list of homes. The server decides each home's state and next action. */
import type { paths } from '../../api/types.ts';
import type { Page, Schema } from '../../base/query.ts';
import { api, readAll } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import type { Role } from '../screen.ts';

const ROUTE = '/api/v1/communities/{community}/polls/{poll}/homes';

export type Home = Schema<'VoterHome'>;
export type Summary = Schema<'HomesSummary'>;
export type HomesQuery = NonNullable<paths[typeof ROUTE]['get']['parameters']['query']>;
export type Filter = Pick<HomesQuery, 'q' | 'state' | 'mark' | 'building' | 'stair'>;

/** What the parts of the screen share. */
export interface ListContext {
  readonly path: PollPath;
  readonly summary: Summary;
  readonly roles: readonly Role[];
  /** Whether this user can still record deliveries and visits. */
  readonly mayRecord: boolean;
  readonly mayTick: boolean;
  readonly mayPrint: boolean;
}

export const readPage = (path: PollPath, query: HomesQuery): Promise<Page<Home>> =>
  api.GET(ROUTE, { params: { path, query } });

export const readHomes = (path: PollPath, query: HomesQuery): Promise<Home[]> => readAll(ROUTE, { path, query });

export const isPostal = ({ requests = [] }: Home): boolean => requests.some((request) => request.has_address);
