/** The street offices and districts that the reader may see, and their estates. */
import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';
import { readWhole } from '../whole.ts';

export type Office = Schema<'SupervisingOffice'>;

export const readOffices = (): Promise<Office[]> =>
  readWhole((cursor) =>
    read(api.GET('/api/v1/offices', { params: { query: { limit: 200, ...(cursor && { cursor }) } } })),
  );

/**
 * Loads one page of the estates whose name or address contains the search words. `office` limits it to one street
 * office.
 */
export const findEstates = (q: string, cursor: string | undefined, office = '') =>
  read(
    api.GET('/api/v1/communities', {
      params: { query: { limit: 30, ...(q && { q }), ...(office && { office }), ...(cursor && { cursor }) } },
    }),
  );
