/** Suggests which notice board each photo shows, for the user to confirm. */
import { toBuildingKey } from '../../base/spelling.ts';

/** Extracts the distinguishing part of a location or file name, such as `3` from `3栋公告栏`. */
const toLocationKey = (name: string): string => toBuildingKey(name.replace(/\.\w+$/, '')).replace(/\s|公告栏/g, '');

/**
 * Assigns each photo to the location that matches its file name, or else to the next unused location. The result is an
 * empty string for photos that are left over.
 */
export function matchPlaces(files: readonly string[], places: readonly string[]): string[] {
  const unusedLocations = new Set(places);
  const claimLocation = (place: string | undefined): string =>
    place !== undefined && unusedLocations.delete(place) ? place : '';
  const matchedByName = files
    .map(toLocationKey)
    .map((file) => claimLocation(places.find((place) => toLocationKey(place) === file)));
  return matchedByName.map((place) => place || claimLocation([...unusedLocations][0]));
}
