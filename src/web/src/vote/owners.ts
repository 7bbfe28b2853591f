/** The owners whom this phone holds, through a registration or a remembered ID check. */
import { fetchJson, type Refused } from '../base/api.ts';
import type { Address } from '../base/identity/identity.ts';
import type { Schema } from '../base/query.ts';

type Check = Schema<'AdvanceCheck'>;

export interface HeldOwner {
  readonly name: string;
  readonly unit: Partial<Address>;
  /** A key or a pass for `cast-sessions/check`. Empty if the sign-in has ended. */
  readonly secret: string;
  /** Newest first, including those that have ended. */
  readonly checks: readonly Check[];
  /** Missing for a check that was made without a registration. */
  readonly registration?: Pick<Schema<'EnrolmentState'>, 'stage'> & { readonly number: string };
  /** Why the service did not open this slip's ballot, although the approval is for one of its owners. */
  refusal?: Refused;
}

/** Who opened the ballot, and on whose word. */
export interface Approval {
  readonly name: string;
  readonly checks: readonly Pick<Check, 'witness' | 'checked_at'>[];
}

/** Lists registrations first, newest first. */
export async function loadOwners(community: string): Promise<HeldOwner[]> {
  const options = { withCookies: true, fresh: true };
  const [registrations, signIns] = await Promise.all([
    fetchJson(`communities/${community}/registrations`, options),
    fetchJson(`communities/${community}/owner/resume`, options),
  ]);

  const owners: HeldOwner[] = [];
  for (const { key, claim } of registrations.items) {
    const { unit, number, enrolment } = claim;
    const { name = '', checks = [] } = enrolment?.own ?? {};
    if (enrolment) owners.push({ name, unit, secret: key, checks, registration: { number, stage: enrolment.stage } });
  }

  // A registered owner who has opened My Home is in both lists.
  for (const signIn of [...signIns.owners, ...signIns.ended]) {
    const { name, unit, check } = signIn;
    if (check && !owners.some(({ checks }) => checks.some(({ id }) => id === check.id))) {
      owners.push({ name, unit, secret: 'secret' in signIn ? signIn.secret : '', checks: [check] });
    }
  }
  return owners;
}

export const listValidChecks = ({ checks }: HeldOwner): Check[] => checks.filter(({ state }) => state === 'valid');

export const listUsableChecks = (owner: HeldOwner, poll: string): Check[] =>
  listValidChecks(owner).filter(({ ballots }) => ballots?.some((ballot) => ballot.poll === poll && !ballot.hindrance));

/** Whether the owner has one of the slip's flats. */
export function ownsSlip({ unit, refusal }: HeldOwner, voter: Schema<'CastSession'>['voter']): boolean {
  const isSameFlat = ({ building, stair, room }: Address): boolean =>
    building === (unit.building ?? '') && stair === (unit.stair ?? '') && room === unit.room;
  return refusal !== undefined || [voter, ...(voter.other_addresses ?? [])].some(isSameFlat);
}
