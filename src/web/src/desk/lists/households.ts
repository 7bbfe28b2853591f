/** Formats flat numbers, and searches for households by flat number. */
import type { Said } from '../../audit/said.ts';
import { room } from '../../base/figures.ts';
import type { Address } from '../../base/shares.ts';
import { api, read } from '../client.ts';
import { listed } from '../words.ts';
import type { Household, ListPath } from './list.ts';

export const formatUnits = (units: readonly Address[]): Said => listed(units.map(room));

export async function findHouseholds(path: ListPath, q: string): Promise<readonly Household[]> {
  return (
    await read(api.GET('/api/v1/communities/{community}/lists/{list}/households', { params: { path, query: { q } } }))
  ).items;
}
