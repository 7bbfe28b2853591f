/** Links identify a flat by its address, because its id can change when the flat is corrected. */
import type { Schema } from '../../base/query.ts';
import { linkTo } from '../link.ts';

export type Address = Pick<Schema<'Address'>, 'building' | 'stair' | 'room'>;

/** Formats an address as `3-2-501` for links and queries. */
export const addressOf = ({ building, stair, room }: Address): string =>
  [building, stair, room].filter(Boolean).join('-');

/** Returns the path of a flat's details screen. */
export const linkToFlat = (community: string, flat: Address): string =>
  linkTo(`roll/${encodeURIComponent(addressOf(flat))}`, community);
