import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';

/** What a vote that begins from this poll takes over. */
export const readHandover = (community: string, poll: string): Promise<Schema<'Handover'>> =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/next', { params: { path: { community, poll } } }));
