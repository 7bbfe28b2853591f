import type { RowOf } from '../base/asked.ts';
import { api, read } from './client.ts';

/** All polls of a community, oldest first; also those that have ended, which the menu leaves out. */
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
