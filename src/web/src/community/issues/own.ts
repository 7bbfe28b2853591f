/** Loads the signed-in owner's issues and objections. Both lists are empty if nobody is signed in. */
import { fetchJson } from '../../base/api.ts';
import { useSession } from '../../base/identity/session.ts';
import type { Schema } from '../../base/query.ts';

export async function loadOwnIssues(community: string): Promise<Schema<'OwnIssue'>[]> {
  const { findOwner, withPass } = useSession(community);
  return (await findOwner())
    ? (await withPass((options) => fetchJson(`communities/${community}/owner/issues`, options))).items
    : [];
}

export async function loadOwnObjections(community: string): Promise<Schema<'OwnObjection'>[]> {
  const { findOwner, withPass } = useSession(community);
  return (await findOwner())
    ? (await withPass((options) => fetchJson(`communities/${community}/owner/objections`, options))).items
    : [];
}
