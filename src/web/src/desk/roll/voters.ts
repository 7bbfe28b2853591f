/** Helpers for roll versions and their voters. */
import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';

export type Voter = Schema<'RollVoter'>;
export type Version = Schema<'RollVersion'>;

/** Returns the newest version, or `undefined` if no roll has been imported. */
export async function newestVersion(community: string): Promise<Version | undefined> {
  const { items } = await api.GET('/api/v1/communities/{community}/roll/versions', {
    params: { path: { community }, query: { limit: 1 } },
  });
  return items[0];
}

/** Counts the flats that make up a voter's weight, leaving out parking spaces that do not count. */
export const flatsOf = ({ units }: Voter): number => units.filter(({ counts }) => counts).length;
