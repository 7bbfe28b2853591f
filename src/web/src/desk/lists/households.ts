/** Formats flat numbers, and searches for households by flat number. */
import { room } from '../../base/figures.ts';
import type { Address } from '../../base/shares.ts';
import type { Bilingual } from '../../i18n/text.ts';
import { api } from '../client.ts';
import { listed } from '../words.ts';
import type { Household, ListPath } from './list.ts';

export const formatUnits = (units: readonly Address[]): Bilingual => listed(units.map(room));

export async function findHouseholds(path: ListPath, q: string): Promise<readonly Household[]> {
  return (await api.GET('/api/v1/communities/{community}/lists/{list}/households', { params: { path, query: { q } } }))
    .items;
}
