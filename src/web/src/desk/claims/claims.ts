/** Requests and links for owner registrations, which the API calls claims. */
import { Refused } from '../../base/api.ts';
import type { Form } from '../../base/form.ts';
import type { Schema } from '../../base/query.ts';
import { api, type Versioned } from '../client.ts';
import { linkTo } from '../link.ts';
import type { ListQuery } from '../pages.ts';

export type Claim = Schema<'Claim'>;
export type Details = Schema<'ClaimDetails'>;
export type Enrolment = Schema<'EnrolmentDetails'>;

export const claimsPage = (community: string, query: ListQuery) =>
  api.GET('/api/v1/communities/{community}/claims', {
    params: { path: { community }, query: { limit: 100, ...query } },
  });

/** Finds a registration by its reference number. */
export const findClaim = async (community: string, number: string): Promise<Claim | undefined> =>
  (await claimsPage(community, { q: number })).items.find((claim) => claim.number === number);

export const linkToClaim = (community: string, claim: Claim) => ({
  path: linkTo('claims', community),
  query: { claim: claim.number },
});

/** Returns the address of the flat that a registration is for. */
export const flatOf = ({ unit: { building = '', stair = '', room } }: Claim): Schema<'Address'> => ({
  building,
  stair,
  room,
});

/** Approves or rejects a registration. Returns false if it or the roll has changed since the reviewer opened it. */
export async function sendDecision(
  community: string,
  { value, version }: Versioned<Details>,
  body: Schema<'Confirmation'> | Schema<'Rejection'>,
  key: Form['key'],
): Promise<boolean> {
  const params = { path: { community, claim: value.claim.id }, header: { 'If-Match': version, ...key(body) } };

  try {
    if ('reason' in body) await api.POST('/api/v1/communities/{community}/claims/{claim}/reject', { params, body });
    else await api.POST('/api/v1/communities/{community}/claims/{claim}/confirm', { params, body });
    return true;
  } catch (reason) {
    if (reason instanceof Refused && ['stale', 'claim_decided'].includes(reason.code)) return false;
    throw reason;
  }
}

/** What the reviewer can do: compare a photo, change the roll, check the owner live, or only read the record. */
export type Work = 'photo' | 'roll' | 'live' | 'record';

export function findWork({ claim, claimant, enrolment, is_name_on_roll: isListed }: Details): Work {
  if (!enrolment) return claim.state === 'open' ? 'roll' : 'record';

  const { stage, photo, photo_hidden: hidden } = enrolment;
  if (!claimant || !['in_review', 'rejected', 'needs_live_check'].includes(stage)) return 'record';
  if (!isListed) return claim.state === 'confirmed' ? 'record' : 'roll';
  if (stage === 'needs_live_check') return 'live';
  if (hidden) return 'record';
  // An owner who sent only documents needs a live check next, which approving them leads to.
  return photo || stage === 'in_review' ? 'photo' : 'live';
}
