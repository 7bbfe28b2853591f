/** The day on which the preparatory group was formed, from which the service counts the group's time limit. */
import { api, readVersion } from '../client.ts';

/** Stores `day` if the estate's day is still `expected`, so that one which somebody else has entered stays. */
export async function saveFormationDay(community: string, day: string, expected: string | undefined): Promise<void> {
  const path = { community };
  const { value, version } = await readVersion(api.GET('/api/v1/communities/{community}', { params: { path } }));
  if (value.group_formed_on !== expected) return;
  const body = {
    name: value.name,
    address: value.address,
    rules: value.rules,
    time_zone: value.time_zone,
    group_formed_on: day,
  };
  await api.PUT('/api/v1/communities/{community}', { params: { path, header: { 'If-Match': version } }, body });
}
