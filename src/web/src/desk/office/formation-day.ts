/** Saves the date the preparatory group was formed, which determines the group's deadline. */
import { api, versioned } from '../client.ts';
import { isPastDay } from '../local-time.ts';

/** Saves `day`, unless someone else has since stored a plausible date other than `expected`. */
export async function saveFormationDay(community: string, day: string, expected: string | undefined): Promise<void> {
  const path = { community };
  const { value, version } = await versioned.GET('/api/v1/communities/{community}', { params: { path } });
  if (value.group_formed_on !== expected && isPastDay(value.group_formed_on ?? '')) return;

  const { name, address, rules, time_zone } = value;
  const body = { name, address, rules, time_zone, group_formed_on: day };
  await api.PUT('/api/v1/communities/{community}', { params: { path, header: { 'If-Match': version } }, body });
}
