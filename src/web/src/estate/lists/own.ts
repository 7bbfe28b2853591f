/** The requests with which the signed-in owner reads and gives their response to a list. */
import { fetchJson } from '../../base/api.ts';
import { useSession, type SignedInOwner } from '../../base/identity/session.ts';
import { estateId, path } from '../estate.ts';
import type { MyResponse, NamedList } from './list.ts';

/** A signed vote is given and read only with a fresh code. */
export const needsCode = ({ purpose }: NamedList): boolean => purpose === 'signed_vote';

/** The signed-in owner, if their pass is enough for this list. */
export async function findRespondent(list: NamedList): Promise<SignedInOwner | undefined> {
  const owner = await useSession(estateId).findOwner();
  return owner && (owner.hasCode || !needsCode(list)) ? owner : undefined;
}

/** Without a body, it only reads. */
export const requestMyResponse = ({ id }: NamedList, body?: object): Promise<MyResponse> =>
  useSession(estateId).withPass((options) => fetchJson(path(`lists/${id}/own`), { ...options, body }));
