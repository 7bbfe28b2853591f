/** Matches places to what a community stores and to its address, and orders them for choosing. */
import type { Place } from './places.ts';

/** How a community stores its place. `rules` is empty until the user has chosen one. */
export interface StoredPlace {
  readonly rules: string;
  readonly unsupportedPlace: string | null;
}

export const NO_PLACE: StoredPlace = { rules: '', unsupportedPlace: null };

const NATIONAL = 'national';

export const toStoredPlace = (place: Place): StoredPlace => ({
  rules: place.rules,
  unsupportedPlace: place.unsupported_place ?? null,
});

export const findChosenPlace = (places: readonly Place[], stored: StoredPlace): Place | undefined =>
  places.find((place) => place.rules === stored.rules && (place.unsupported_place ?? null) === stored.unsupportedPlace);

/** Finds the place of a community that still uses the national rules, because it had no others when it was created. */
export const findNewlySupportedPlace = (places: readonly Place[], stored: StoredPlace): Place | undefined =>
  places.find((place) => place.formerly_unsupported_as && place.formerly_unsupported_as === stored.unsupportedPlace);

/** Finds the place that an address names, preferring a city to its province. */
export function findPlaceByAddress(places: readonly Place[], address: string): Place | undefined {
  const named = places.filter((place) => place.address.some((name) => address.includes(name)));
  return named.find((place) => place.province !== undefined) ?? named[0];
}

/** Returns the place in the address if it contradicts the chosen one. A province does not contradict its cities. */
export function findContradictingPlace(places: readonly Place[], address: string, chosen: Place): Place | undefined {
  const named = findPlaceByAddress(places, address);
  return named && named.id !== chosen.id && named.id !== chosen.province ? named : undefined;
}

export interface Region {
  readonly province: Place;
  readonly cities: readonly Place[];
}

/** Groups the cities by province. Ids are pinyin, so the service's order is alphabetical. The national rules come last. */
export function listRegions(places: readonly Place[]): Region[] {
  const regions = places
    .filter((place) => place.province === undefined)
    .map((province) => ({ province, cities: places.filter((city) => city.province === province.id) }));

  const isNational = ({ province }: Region): boolean => province.id === NATIONAL;
  return [...regions.filter((region) => !isNational(region)), ...regions.filter(isNational)];
}
