/** Loads the offices that the user may see, and their communities. */
import type { Schema } from '../../base/query.ts';
import { api, read } from '../client.ts';
import { readWhole } from '../whole.ts';

export type Office = Schema<'SupervisingOffice'>;

export const readOffices = (): Promise<Office[]> =>
  readWhole((cursor) =>
    read(api.GET('/api/v1/offices', { params: { query: { limit: 200, ...(cursor && { cursor }) } } })),
  );

/** Loads one page of communities whose name or address matches `q`, optionally limited to one office. */
export const findCommunities = (q: string, cursor: string | undefined, office = '') =>
  read(
    api.GET('/api/v1/communities', {
      params: { query: { limit: 30, ...(q && { q }), ...(office && { office }), ...(cursor && { cursor }) } },
    }),
  );
