import type { RowOf } from '../base/query.ts';
import { readAll } from './client.ts';

/** Lists all of a community's polls, oldest first. Unlike the menu, this includes finished polls. */
export const listPolls = (community: string): Promise<RowOf<'/api/v1/communities/{community}/polls'>[]> =>
  readAll('/api/v1/communities/{community}/polls', { path: { community } });
