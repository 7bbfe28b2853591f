/** The community that this page is about. */
import type { Schema } from '../base/query.ts';

export type Community = Schema<'PublicEstate'>;

/** The polls in which owners can vote now. The one that ends first comes first. */
export const listOpenPolls = ({ polls }: Community): Community['polls'] =>
  polls
    .filter(({ state }) => state === 'open')
    .sort((first, second) => (first.closes ?? '').localeCompare(second.closes ?? ''));

/** The community's id, taken from the page's URL. */
export const communityId = location.pathname.split('/')[2] ?? '';

/** Builds the API path of one of this community's public resources. */
export const path = <Rest extends string>(rest: Rest): `communities/${string}/${Rest}` =>
  `communities/${encodeURIComponent(communityId)}/${rest}`;
/** Like `path`, but with the API's prefix, for use in links and images. */
export const apiUrl = (rest: string): string => `/api/v1/public/${path(rest)}`;
