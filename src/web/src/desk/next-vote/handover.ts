import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';

/** Loads the settings that a new poll would inherit from this one. */
export const readHandover = (community: string, poll: string): Promise<Schema<'Handover'>> =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/next', { params: { path: { community, poll } } });
