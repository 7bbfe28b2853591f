/** Who does what in an estate, and the buildings of its canvassers. */
import type { Said } from '../../audit/said.ts';
import type { RowOf, Schema } from '../../base/asked.ts';
import { toBuildingKey } from '../../base/spelling.ts';
import { api, read, readVersion } from '../client.ts';
import type { Grant, Role } from '../screen.ts';
import { learnWhoIAm } from '../session.ts';
import { readWhole } from '../whole.ts';
import { listed, nameBuilding } from '../words.ts';

/** A role of somebody. Whoever has several is there several times. */
export type Colleague = Omit<RowOf<'/api/v1/communities/{community}/staff'>, 'role'> & {
  readonly role: Exclude<Grant, 'operator'>;
};
export type Invitation = RowOf<'/api/v1/communities/{community}/invitations'>;

export const readStaff = (community: string): Promise<Colleague[]> =>
  readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/staff', {
        params: { path: { community }, query: { limit: 200, ...(cursor && { cursor }) } },
      }),
    ),
  );

/** The property company's accounts, shaped like the staff. */
export async function readCompany(community: string): Promise<Colleague[]> {
  const accounts = await readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/company-staff', {
        params: { path: { community }, query: { limit: 200, ...(cursor && { cursor }) } },
      }),
    ),
  );
  return accounts.map((account) => ({
    ...account,
    role: 'property_company',
    buildings: [],
    property_staff: false,
    version: 1,
  }));
}

export const readInvitations = (community: string): Promise<Invitation[]> =>
  readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/invitations', {
        params: { path: { community }, query: { limit: 200, ...(cursor && { cursor }) } },
      }),
    ),
  );

/** Makes the operator who is signed in the chair: by an invitation that is used at once. */
export async function becomeChair(community: string, header: Readonly<Record<string, string>>): Promise<void> {
  const { link } = await read(
    api.POST('/api/v1/communities/{community}/invitations', {
      params: { path: { community }, header },
      body: { role: 'chair' },
    }),
  );
  await read(api.POST('/api/v1/invitations/join', { body: { secret: new URL(link).hash.slice(1) } }));
  await learnWhoIAm();
}

/**
 * The roles that somebody can give and take away. Operators appoint those who answer for the estate, the chair appoints
 * everybody else.
 */
export function grantable(own: readonly Role[]): readonly Grant[] {
  const byOperator = own.includes('operator') ? (['chair', 'supervisor'] as const) : [];
  return own.includes('chair')
    ? [...byOperator, 'member', 'teller', 'canvasser', 'auditor', 'property_company']
    : byOperator;
}

/** Whether two names are one building's, where people also write `3号楼`. */
export const isSame = (one: string, other: string): boolean => toBuildingKey(one) === toBuildingKey(other);

/** The canvassers of a building. */
export const canvassersOf = (name: string, staff: readonly Colleague[]): readonly Colleague[] =>
  staff.filter((own) => own.role === 'canvasser' && own.buildings.some((assigned) => isSame(assigned, name)));

/** The buildings without a canvasser. */
export const unassigned = (
  buildings: readonly Schema<'Building'>[],
  staff: readonly Colleague[],
): readonly Schema<'Building'>[] => buildings.filter(({ name }) => canvassersOf(name, staff).length === 0);

/** A numbered building by its number; any other as it is written. */
const toShortName = (name: string): string =>
  /^[0-9a-z]+$/.test(toBuildingKey(name)) ? toBuildingKey(name).toUpperCase() : name.trim();
export const buildingsInWords = (names: readonly string[]): Said =>
  listed(names.map((name) => nameBuilding(toShortName(name))));

/** Assigns buildings to a canvasser. Returns the version that this made. */
export async function assign(
  community: string,
  account: string,
  buildings: readonly string[],
  version: number,
): Promise<number> {
  const params = { path: { community, account, role: 'canvasser' }, header: { 'If-Match': `"${version}"` } };
  const { version: made } = await readVersion(
    api.PUT('/api/v1/communities/{community}/staff/{account}/roles/{role}/buildings', {
      params,
      body: { buildings: [...buildings] },
    }),
  );
  return Number(made.replace(/"/g, ''));
}

/** The tellers and canvassers who are named for a poll. */
export const readServing = (community: string, poll: string) =>
  readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/polls/{poll}/staff', {
        params: { path: { community, poll }, query: { limit: 200, ...(cursor && { cursor }) } },
      }),
    ),
  );
