/** The places that a community can be in. The service supplies their names and what their law allows. */
import type { RowOf } from '../../base/query.ts';
import { api } from '../client.ts';

export type Place = RowOf<'/api/v1/public/places'>;

let request: Promise<Place[]> | undefined;

/** Fetches the places once. After a failed request, the next call tries again. */
export async function loadPlaces(): Promise<Place[]> {
  request ??= api.GET('/api/v1/public/places').then(({ items }) => items);
  try {
    return await request;
  } catch (reason) {
    request = undefined;
    throw reason;
  }
}

/** Finds a place by its id, which is also the id of a poll's rule set. */
export const findPlace = (places: readonly Place[], id: string): Place | undefined =>
  places.find((place) => place.id === id);
