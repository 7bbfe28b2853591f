/**
 * Flats by their address. The service's own id of a flat is another one after each change, so no link could last with
 * it.
 */
import type { Schema } from '../../base/asked.ts';
import { linkTo } from '../link.ts';

type Address = Pick<Schema<'Address'>, 'building' | 'stair' | 'room'>;

/** `3-2-501`, for links and queries. */
export const addressOf = ({ building, stair, room }: Address): string =>
  [building, stair, room].filter(Boolean).join('-');

/** Where the screen of a flat is. */
export const linkToFlat = (community: string, flat: Address): string =>
  linkTo(`roll/${encodeURIComponent(addressOf(flat))}`, community);
