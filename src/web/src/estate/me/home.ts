/** Loads the data for My Home. */
import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { useSession } from '../../base/identity/session.ts';
import { estateId, path } from '../estate.ts';

export type Home = Schema<'OwnerHome'>;

export const loadHome = (): Promise<Home> =>
  useSession(estateId).withPass((options) => fetchJson(path('owner/home'), options));

/** Like `loadHome`, for screens that everybody sees: `undefined` if nobody is signed in. */
export const findHome = async (): Promise<Home | undefined> =>
  (await useSession(estateId).findOwner()) ? loadHome() : undefined;
