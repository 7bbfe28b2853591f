/** Decides which notice board each photo shows. */
import { toBuildingKey } from '../../base/spelling.ts';

/** Extracts the distinguishing part of a location or file name, such as `3` from `3栋公告栏`. */
const toLocationKey = (name: string): string => toBuildingKey(name.replace(/\.\w+$/, '')).replace(/\s|公告栏/g, '');

/**
 * Assigns each photo to the location that matches its file name, and the others in order. Returns nothing unless those
 * others cover exactly the remaining locations, because a guess could record a board as posted that is not.
 */
export function matchPlaces(files: readonly string[], places: readonly string[]): string[] | undefined {
  const unusedLocations = new Set(places);
  const claimLocation = (place: string | undefined): string =>
    place !== undefined && unusedLocations.delete(place) ? place : '';
  const matchedByName = files
    .map(toLocationKey)
    .map((file) => claimLocation(places.find((place) => toLocationKey(place) === file)));

  const unnamed = matchedByName.filter((place) => !place).length;
  if (unnamed > 0 && unnamed !== unusedLocations.size) return undefined;
  return matchedByName.map((place) => place || claimLocation([...unusedLocations][0]));
}
