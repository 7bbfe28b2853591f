/** The voting method that a community's place calls for. */
import type { Schema } from '../../base/query.ts';
import { api, read } from '../client.ts';
import { findChosenPlace } from '../office/place-choice.ts';
import { loadPlaces } from '../office/places.ts';

export type VotingMethod = Pick<Schema<'AboutPoll'>, 'paper_only' | 'ballot'>;

export async function expectsSignedBallots(community: string): Promise<boolean> {
  const [{ rules, unsupported_place: unsupportedPlace = null }, places] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}', { params: { path: { community } } })),
    loadPlaces(),
  ]);
  return findChosenPlace(places, { rules, unsupportedPlace })?.ballot.law === 'signed';
}
