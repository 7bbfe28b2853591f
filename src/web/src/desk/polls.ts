import type { RowOf, Schema } from '../base/query.ts';
import { api, readAll } from './client.ts';

/** Lists all of a community's polls, oldest first. Unlike the menu, this includes finished polls. */
export const listPolls = (community: string): Promise<RowOf<'/api/v1/communities/{community}/polls'>[]> =>
  readAll('/api/v1/communities/{community}/polls', { path: { community } });

export const readPoll = (path: { community: string; poll: string }): Promise<Schema<'Poll'>> =>
  api.GET('/api/v1/communities/{community}/polls/{poll}', { params: { path } });
