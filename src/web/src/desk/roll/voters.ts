/** Helpers for roll versions and their voters. */
import { orNone, type Schema } from '../../base/query.ts';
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

/** The people and area that vote, with or without the parking spaces as the community's rules say. */
export const votingTotals = (roll: Version | Schema<'ImportPreview'>): Schema<'Weights'> =>
  roll.parking_counts ? roll.with_parking : roll.without_parking;

/** Finds a flat by its address, such as `3-2-501`. Returns `null` if it is not on the roll. */
export const findFlatCard = (community: string, unit: string) =>
  orNone(api.GET('/api/v1/communities/{community}/roll/card', { params: { path: { community }, query: { unit } } }));

/** Counts the flats that make up a voter's weight, leaving out parking spaces that do not count. */
export const flatsOf = ({ units }: Voter): number => units.filter(({ counts }) => counts).length;
