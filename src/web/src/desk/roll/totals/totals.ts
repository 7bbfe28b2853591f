import { api, read } from '../../client.ts';

export const loadCompleteness = (community: string) =>
  read(api.GET('/api/v1/communities/{community}/roll/official-totals', { params: { path: { community } } }));
