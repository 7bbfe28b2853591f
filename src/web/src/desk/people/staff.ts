/** Loads a community's staff and manages their roles and building assignments. */
import type { RowOf, Schema } from '../../base/query.ts';
import { toBuildingKey } from '../../base/spelling.ts';
import type { Bilingual } from '../../i18n/text.ts';
import { api, readAll, versioned } from '../client.ts';
import type { Grant, Role } from '../screen.ts';
import { learnWhoIAm } from '../session.ts';
import { listed, nameBuilding } from '../words.ts';

/** A staff member in one role. Someone with several roles has an entry for each. */
export type Colleague = Omit<RowOf<'/api/v1/communities/{community}/staff'>, 'role'> & {
  readonly role: Exclude<Grant, 'operator'>;
};
export type Invitation = RowOf<'/api/v1/communities/{community}/invitations'>;

export const readStaff = (community: string): Promise<Colleague[]> =>
  readAll('/api/v1/communities/{community}/staff', { path: { community } });

/** Loads the property company's accounts in the same format as staff. */
export async function readCompany(community: string): Promise<Colleague[]> {
  const accounts = await readAll('/api/v1/communities/{community}/company-staff', { path: { community } });
  return accounts.map((account) => ({
    ...account,
    role: 'property_company',
    buildings: [],
    property_staff: false,
    version: 1,
  }));
}

export const readInvitations = (community: string): Promise<Invitation[]> =>
  readAll('/api/v1/communities/{community}/invitations', { path: { community } });

export async function withdrawInvitation(community: string, invitation: string): Promise<void> {
  const params = { path: { community, invitation } };
  await api.DELETE('/api/v1/communities/{community}/invitations/{invitation}', { params });
}

export async function readBuildings(community: string): Promise<readonly Schema<'Building'>[]> {
  const params = { path: { community } };
  return (await api.GET('/api/v1/communities/{community}/roll/buildings', { params })).items;
}

/** Whether it is too late to appoint canvassers for a poll in this state. */
export const isCounted = (state: string | undefined): boolean =>
  ['counted', 'published', 'final', 'filed', 'cancelled'].includes(state ?? '');

/** Makes the signed-in operator the chair by creating an invitation and accepting it immediately. */
export async function becomeChair(community: string, header: Readonly<Record<string, string>>): Promise<void> {
  const { link } = await api.POST('/api/v1/communities/{community}/invitations', {
    params: { path: { community }, header },
    body: { role: 'chair' },
  });
  await api.POST('/api/v1/invitations/join', { body: { secret: new URL(link).hash.slice(1) } });
  await learnWhoIAm();
}

/**
 * Returns the roles that the user can grant and revoke. Operators appoint chairs and supervisors, and chairs appoint
 * everyone else.
 */
export function grantable(roles: readonly Role[]): readonly Grant[] {
  const byOperator = roles.includes('operator') ? (['chair', 'supervisor'] as const) : [];
  return roles.includes('chair')
    ? [...byOperator, 'member', 'teller', 'canvasser', 'auditor', 'property_company']
    : byOperator;
}

/** Whether two names refer to the same building, such as `3` and `3号楼`. */
export const isSame = (one: string, other: string): boolean => toBuildingKey(one) === toBuildingKey(other);

/** The canvassers of a building. */
export const canvassersOf = (name: string, staff: readonly Colleague[]): readonly Colleague[] =>
  staff.filter((person) => person.role === 'canvasser' && person.buildings.some((assigned) => isSame(assigned, name)));

/** The buildings without a canvasser. */
export const unassigned = (
  buildings: readonly Schema<'Building'>[],
  staff: readonly Colleague[],
): readonly Schema<'Building'>[] => buildings.filter(({ name }) => canvassersOf(name, staff).length === 0);

/** Shortens a numbered building's name to its number, and leaves other names unchanged. */
const toShortName = (name: string): string =>
  /^[0-9a-z]+$/.test(toBuildingKey(name)) ? toBuildingKey(name).toUpperCase() : name.trim();
export const formatBuildingList = (names: readonly string[]): Bilingual =>
  listed(names.map((name) => nameBuilding(toShortName(name))));

/** Assigns buildings to a canvasser and returns the assignment's new version. */
export async function assign(
  community: string,
  account: string,
  buildings: readonly string[],
  version: number,
): Promise<number> {
  const params = { path: { community, account, role: 'canvasser' }, header: { 'If-Match': `"${version}"` } };
  const { version: etag } = await versioned.PUT(
    '/api/v1/communities/{community}/staff/{account}/roles/{role}/buildings',
    { params, body: { buildings: [...buildings] } },
  );

  // A proxy that compresses the response turns "2" into W/"2" or "2-gzip".
  return Number(/\d+/.exec(etag)?.[0]);
}

/** Loads the tellers and canvassers appointed for a poll. */
export const readAppointedStaff = (community: string, poll: string) =>
  readAll('/api/v1/communities/{community}/polls/{poll}/staff', { path: { community, poll } });
