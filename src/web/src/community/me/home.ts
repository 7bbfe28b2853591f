/** Loads the data for My Home. */
import { fetchJson } from '../../base/api.ts';
import { useSession } from '../../base/identity/session.ts';
import type { Schema } from '../../base/query.ts';
import { communityId, path } from '../community.ts';

export type Home = Schema<'OwnerHome'>;

export const loadHome = (): Promise<Home> =>
  useSession(communityId).withPass((options) => fetchJson(path('owner/home'), options));

/** Like `loadHome`, for screens that everybody sees: `undefined` if nobody is signed in. */
export const findHome = async (): Promise<Home | undefined> =>
  (await useSession(communityId).findOwner()) ? loadHome() : undefined;
