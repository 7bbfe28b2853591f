/** The nominations of a poll, and what this page learned of them. */
import { reactive } from 'vue';
import type { RouteLocationRaw } from 'vue-router';
import type { RowOf, Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import { readWhole } from '../whole.ts';

export type Nomination = RowOf<'/api/v1/communities/{community}/polls/{poll}/nominations'>;
export type Looked = Schema<'NominationLookedAt'>;

export interface Place {
  readonly community: string;
  readonly poll: string;
}

/** The address of a screen of this folder. */
export const addressOf = ({ community, poll }: Place, rest = ''): string =>
  linkTo(rest ? `nominations/${rest}` : 'nominations', community, poll);

/** The way to one nomination for somebody who was told that the look is recorded: without it, the screen asks first. */
export const lookAt = (place: Place, id: string): RouteLocationRaw => ({
  path: addressOf(place, id),
  state: { look: true },
});

const ORDER = ['in_review', 'awaits_consent', 'accepted', 'rejected', 'withdrawn'];

/** All nominations, those in review first, then the oldest first. Asking for `names` is logged as a look. */
export async function loadNominations(
  { community, poll }: Place,
  wanted: { names?: true } = {},
): Promise<readonly Nomination[]> {
  const all = await readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/polls/{poll}/nominations', {
        params: { path: { community, poll }, query: { limit: 200, ...wanted, ...(cursor && { cursor }) } },
      }),
    ),
  );
  return all.sort((one, other) => ORDER.indexOf(one.standing) - ORDER.indexOf(other.standing));
}

interface Seen {
  readonly name: string;
  /** The version in which there was nothing for the reader to do; 0 if there was. */
  readonly doneIn: number;
}

/**
 * What the reader saw since the page was loaded, by the nomination's id. The service does not list whether somebody has
 * reviewed a nomination; it would be hard to find the next.
 */
export const seen = reactive(new Map<string, Seen>());

/** Whether the reader has reviewed this version of a nomination. */
export const waitsForOthers = ({ id, version }: Nomination): boolean => seen.get(id)?.doneIn === version;

/** The next nomination that waits for a review by the reader, behind this one or from the top. */
export function nextToReview(all: readonly Nomination[], after = ''): Nomination | undefined {
  const at = all.findIndex(({ id }) => id === after);
  const turned = [...all.slice(at + 1), ...all.slice(0, Math.max(at, 0))];
  return turned.find((own) => own.standing === 'in_review' && !waitsForOthers(own));
}
