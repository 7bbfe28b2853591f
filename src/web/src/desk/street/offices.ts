/** Loads the offices that the user may see, and their communities. */
import type { Schema } from '../../base/query.ts';
import { api, readAll } from '../client.ts';

export type Office = Schema<'SupervisingOffice'>;

export const readOffices = (): Promise<Office[]> => readAll('/api/v1/offices', {});

/** Loads one page of communities whose name or address matches `q`, optionally limited to one office. */
export const findCommunities = (q: string, cursor: string | undefined, office = '') =>
  api.GET('/api/v1/communities', {
    params: { query: { limit: 30, ...(q && { q }), ...(office && { office }), ...(cursor && { cursor }) } },
  });
