/** Requests and links for owner registrations, which the API calls claims. */
import type { Schema } from '../../base/query.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import type { ListQuery } from '../pages.ts';
import { readWhole } from '../whole.ts';

export type Claim = Schema<'Claim'>;

export const claimsPage = (community: string, query: ListQuery) =>
  read(
    api.GET('/api/v1/communities/{community}/claims', {
      params: { path: { community }, query: { limit: 100, ...query } },
    }),
  );

/** Loads all undecided registrations, oldest first. */
export const openClaims = (community: string): Promise<readonly Claim[]> =>
  readWhole((cursor) => claimsPage(community, { state: 'open', ...(cursor !== undefined && { cursor }) }));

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
