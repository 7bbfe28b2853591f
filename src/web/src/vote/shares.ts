/** The voter's share of each item's cost. Shares come with the session, so no request reveals what the voter views. */
import type { components } from '../api/types.ts';
import type { Ask } from './asks.ts';

type OwnShare = components['schemas']['OwnShare'];

/** Returns the voter's share, in fen, of a proposal or of one offer. */
export const findShare = (
  shares: readonly OwnShare[] | undefined,
  { position }: Ask,
  offer?: number,
): number | undefined => shares?.find((share) => share.item === position && share.offer === offer)?.amount;
