/** The fields of an estate, as a form has them. */
import type { Schema } from '../../base/asked.ts';
import { ruleSetFor } from './places.ts';

export interface EstateFields {
  name: string;
  address: string;
  /** The place; empty until somebody chooses. */
  rules: string;
  /** The day on which the preparatory group was formed, `2026-06-01`; empty if nobody knows. */
  formed: string;
}

export const fieldsOf = ({
  name,
  address,
  rules,
  group_formed_on: formed = '',
}: Schema<'Community'>): EstateFields => ({ name, address, rules, formed });

export const bodyOf = (
  { name, address, rules, formed }: EstateFields,
  zone = 'Asia/Shanghai',
): Schema<'AboutCommunity'> => ({
  name: name.trim(),
  address: address.trim(),
  rules: ruleSetFor(rules),
  time_zone: zone,
  group_formed_on: formed || null,
});
