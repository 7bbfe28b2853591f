/** Converts between a community and its form fields. */
import type { Schema } from '../../base/query.ts';
import type { StoredPlace } from './place-choice.ts';

export interface CommunityFields {
  name: string;
  address: string;
  place: StoredPlace;
  /** The date the preparatory group was formed, such as `2026-06-01`, or empty if unknown. */
  formed: string;
}

export const fieldsOf = (community: Schema<'Community'>): CommunityFields => ({
  name: community.name,
  address: community.address,
  place: { rules: community.rules, unsupportedPlace: community.unsupported_place ?? null },
  formed: community.group_formed_on ?? '',
});

export const bodyOf = ({ name, address, place, formed }: CommunityFields): Schema<'CommunityInput'> => ({
  name: name.trim(),
  address: address.trim(),
  rules: place.rules,
  // The service also takes back a place that has become supported since it was stored.
  unsupported_place: place.unsupportedPlace as Schema<'UnsupportedPlace'> | null,
  group_formed_on: formed || null,
});
