/** Saves the date the preparatory group was formed, which determines the group's deadline. */
import { api, versioned } from '../client.ts';

/** Saves `day` only if the stored date is still `expected`, so that someone else's change is not overwritten. */
export async function saveFormationDay(community: string, day: string, expected: string | undefined): Promise<void> {
  const path = { community };
  const { value, version } = await versioned.GET('/api/v1/communities/{community}', { params: { path } });
  if (value.group_formed_on !== expected) return;

  const { name, address, rules, time_zone } = value;
  const body = { name, address, rules, time_zone, group_formed_on: day };
  await api.PUT('/api/v1/communities/{community}', { params: { path, header: { 'If-Match': version } }, body });
}
