import { api } from '../../client.ts';

export const loadCompleteness = (community: string) =>
  api.GET('/api/v1/communities/{community}/roll/official-totals', { params: { path: { community } } });
