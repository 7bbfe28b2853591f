/** API calls that load and submit the signed-in owner's response to a consultation. */
import { fetchJson } from '../../base/api.ts';
import { useSession, type SignedInOwner } from '../../base/identity/session.ts';
import { communityId, path } from '../community.ts';
import type { MyResponse, NamedList } from './list.ts';

/** Casting or viewing a recorded vote requires a recent SMS code or in-person check. */
export const needsFreshPass = ({ purpose }: NamedList): boolean => purpose === 'signed_vote';

/** Returns the signed-in owner if their level of sign-in is sufficient for this consultation. */
export async function findRespondent(list: NamedList): Promise<SignedInOwner | undefined> {
  const owner = await useSession(communityId).findOwner();
  return owner && (owner.isFresh || !needsFreshPass(list)) ? owner : undefined;
}

/** Submits a response, or loads the current one if `body` is omitted. */
export const requestMyResponse = ({ id }: NamedList, body?: object): Promise<MyResponse> =>
  useSession(communityId).withPass((options) => fetchJson(path(`lists/${id}/own`), { ...options, body }));
