/** Finds sales of members' flats that are not in the roll yet. Until the roll is corrected, the seller keeps the flat's vote. */
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';
import { addDays } from '../meetings/meeting.ts';
import { addressOf } from '../roll/flats.ts';
import { findMember, type Term } from './term.ts';

export interface Sale {
  readonly flat: Schema<'Address'>;
  /** The flat's owners on the roll, masked. */
  readonly names: string;
}

/** The reminder expires, because it would never go away if the buyer has the same surname as the seller. */
const REMINDER_DAYS = 180;

/** Compares only the surname, because searching the roll for a full name writes an audit entry. */
async function findFlatStillWithSeller(community: string, name: string, flat: Sale['flat']): Promise<Sale[]> {
  try {
    const { unit } = await read(api.GET('/api/v1/communities/{community}/roll/card', { params: { path: { community }, query: { unit: addressOf(flat) } } }));
    return unit.names.includes(name.charAt(0)) ? [{ flat, names: unit.names }] : [];
  } catch (reason) {
    if (reason instanceof Refused && reason.status === 404) return [];
    throw reason;
  }
}

export async function listSalesMissingFromRoll(community: string, term: Term | undefined): Promise<Sale[]> {
  if (!term?.outlook) return [];
  const since = addDays(term.outlook.today, -REMINDER_DAYS);
  const sellers = term.events.filter(({ kind, day }) => kind === 'sold_flat' && day >= since).map(({ member }) => findMember(term, member));
  return (await Promise.all(sellers.flatMap((seller) => (seller?.unit ? [findFlatStillWithSeller(community, seller.name, seller.unit)] : [])))).flat();
}
