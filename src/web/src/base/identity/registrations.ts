/** The registrations whose keys this browser holds in its cookies. */
import { fetchJson } from '../api.ts';
import type { Schema } from '../query.ts';
import { useSession } from './session.ts';

export type HeldRegistration = Schema<'HeldRegistration'>;

export const withKey = ({ key }: Pick<HeldRegistration, 'key'>): Record<string, string> => ({ 'Yepiao-Secret': key });

export async function listRegistrations(community: string): Promise<HeldRegistration[]> {
  const route = `communities/${encodeURIComponent(community)}/registrations` as const;
  return (await fetchJson(route, { withCookies: true, fresh: true })).items;
}

/** Matches only the name, because an owner of several flats registers once. */
export const findByName = (held: readonly HeldRegistration[], name: string): HeldRegistration | undefined =>
  held.find(({ claim }) => claim.enrolment?.own?.name === name);

/** Removes the key from this browser. The registration stays valid. */
export const forgetRegistration = (number: string, key: string): Promise<unknown> =>
  fetchJson(`claims/${encodeURIComponent(number)}/leave`, {
    method: 'POST',
    headers: withKey({ key }),
    withCookies: true,
  });

export async function signInWithRegistration(community: string, held: HeldRegistration): Promise<void> {
  const route = `communities/${encodeURIComponent(community)}/owner/registered-pass` as const;
  const { owner } = await fetchJson(route, { method: 'POST', headers: withKey(held), withCookies: true });

  const session = useSession(community);
  await session.renew();
  session.choose(owner);
}
