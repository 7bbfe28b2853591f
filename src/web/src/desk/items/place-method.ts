/** The voting method that a community's place and this service call for. */
import type { Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { api } from '../client.ts';
import { findChosenPlace } from '../office/place-choice.ts';
import { loadPlaces } from '../office/places.ts';

export type VotingMethod = Pick<Schema<'PollInput'>, 'paper_only' | 'ballot'>;

/** The server leaves phone votes on in this case, because API clients hold trial elections on localhost. */
export const limitToReachableMethod = (): VotingMethod => (hasPublicAddress() ? {} : { paper_only: true });

export async function expectsSignedBallots(community: string): Promise<boolean> {
  const [{ rules, unsupported_place: unsupportedPlace = null }, places] = await Promise.all([
    api.GET('/api/v1/communities/{community}', { params: { path: { community } } }),
    loadPlaces(),
  ]);
  return findChosenPlace(places, { rules, unsupportedPlace })?.ballot.law === 'signed';
}
