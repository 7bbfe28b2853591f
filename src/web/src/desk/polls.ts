import type { RowOf } from '../base/query.ts';
import { api, read } from './client.ts';

/** Lists all of a community's polls, oldest first. Unlike the menu, this includes finished polls. */
export async function listPolls(
  community: string,
  cursor?: string,
): Promise<RowOf<'/api/v1/communities/{community}/polls'>[]> {
  const { items, next } = await read(
    api.GET('/api/v1/communities/{community}/polls', {
      params: { path: { community }, query: cursor ? { cursor } : {} },
    }),
  );
  return next ? [...items, ...(await listPolls(community, next))] : items;
}
