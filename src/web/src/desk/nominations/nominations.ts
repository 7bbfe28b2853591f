/** Loads a poll's nominations and tracks which ones the user has opened. */
import { reactive } from 'vue';
import type { RouteLocationRaw } from 'vue-router';
import type { RowOf, Schema } from '../../base/query.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { readWhole } from '../whole.ts';

export type Nomination = RowOf<'/api/v1/communities/{community}/polls/{poll}/nominations'>;
export type NominationDetails = Schema<'NominationLookedAt'>;

export interface Place {
  readonly community: string;
  readonly poll: string;
}

/** Builds the path of one of the nomination screens. */
export const nominationsPath = ({ community, poll }: Place, rest = ''): string =>
  linkTo(rest ? `nominations/${rest}` : 'nominations', community, poll);

/**
 * Links to a nomination without the confirmation step. Use it only where the user has been told that access is logged.
 */
export const linkToNomination = (place: Place, id: string): RouteLocationRaw => ({
  path: nominationsPath(place, id),
  state: { look: true },
});

const STATUS_ORDER = ['in_review', 'awaits_consent', 'accepted', 'rejected', 'withdrawn'];

/** Loads all nominations, sorted by status (in review first) and then by age. Requesting `names` is audited. */
export async function loadNominations(
  { community, poll }: Place,
  options: { names?: true } = {},
): Promise<readonly Nomination[]> {
  const nominations = await readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/polls/{poll}/nominations', {
        params: { path: { community, poll }, query: { limit: 200, ...options, ...(cursor && { cursor }) } },
      }),
    ),
  );
  return nominations.sort((one, other) => STATUS_ORDER.indexOf(one.standing) - STATUS_ORDER.indexOf(other.standing));
}

interface OpenedNomination {
  readonly name: string;
  /** The version of the nomination that the user has reviewed, or 0 if they have not reviewed it. */
  readonly doneIn: number;
}

/**
 * The nominations opened since the page loaded, keyed by ID. The list endpoint does not say who has reviewed a
 * nomination, so this is needed to find the user's next one.
 */
export const openedNominations = reactive(new Map<string, OpenedNomination>());

/** Whether the user has reviewed this version of the nomination. */
export const isReviewedByMe = ({ id, version }: Nomination): boolean => openedNominations.get(id)?.doneIn === version;

/** Finds the next nomination that needs the user's review, starting after `after` and wrapping around. */
export function nextToReview(nominations: readonly Nomination[], after = ''): Nomination | undefined {
  const index = nominations.findIndex(({ id }) => id === after);
  const rotated = [...nominations.slice(index + 1), ...nominations.slice(0, Math.max(index, 0))];
  return rotated.find((nomination) => nomination.standing === 'in_review' && !isReviewedByMe(nomination));
}
