/** The voter's shares of what items cost. They come with the session, so no request tells what the voter looks at. */
import type { components } from '../api/types.ts';
import type { Ask } from './asks.ts';

type OwnShare = components['schemas']['OwnShare'];

/** In fen: of a matter, or of one offer of a choice. */
export const findShare = (
  shares: readonly OwnShare[] | undefined,
  { position }: Ask,
  offer?: number,
): number | undefined => shares?.find((share) => share.item === position && share.offer === offer)?.amount;
