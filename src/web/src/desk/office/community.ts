/** Converts between a community and its form fields. */
import type { Schema } from '../../base/query.ts';
import { findUnsupportedPlace, ruleSetFor } from './places.ts';

export interface CommunityFields {
  name: string;
  address: string;
  /** The jurisdiction, or empty until the user chooses one. */
  rules: string;
  /** The date the preparatory group was formed, such as `2026-06-01`, or empty if unknown. */
  formed: string;
}

export const fieldsOf = ({
  name,
  address,
  rules,
  unsupported_place: unsupportedPlace,
  group_formed_on: formed = '',
}: Schema<'Community'>): CommunityFields => ({ name, address, rules: unsupportedPlace ?? rules, formed });

export const bodyOf = (
  { name, address, rules, formed }: CommunityFields,
  zone = 'Asia/Shanghai',
): Schema<'AboutCommunity'> => ({
  name: name.trim(),
  address: address.trim(),
  rules: ruleSetFor(rules),
  unsupported_place: findUnsupportedPlace(rules) ?? null,
  time_zone: zone,
  group_formed_on: formed || null,
});
