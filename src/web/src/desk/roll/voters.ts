/** Who has a vote by a version of the roll. */
import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';

export type Voter = Schema<'RollVoter'>;
export type Version = Schema<'RollVersion'>;

/** The newest version; none before the first import. */
export async function newestVersion(community: string): Promise<Version | undefined> {
  const { items } = await read(
    api.GET('/api/v1/communities/{community}/roll/versions', { params: { path: { community }, query: { limit: 1 } } }),
  );
  return items[0];
}

/** How many flats are one vote together. A parking space that counts for nothing is none of them. */
export const flatsOf = ({ units }: Voter): number => units.filter(({ counts }) => counts).length;
