/** Loads what the Candidates screen shows about a poll. */
import type { RowOf, Schema } from '../../base/query.ts';
import { api, readAll, versioned } from '../client.ts';
import { linkTo } from '../link.ts';
import { readTimeline } from '../timeline/progress.ts';
import { loadForms, type FormPage } from './unchecked.ts';

export type Nomination = RowOf<'/api/v1/communities/{community}/polls/{poll}/nominations'>;
export type NominationDetails = Schema<'NominationDetails'>;

export interface Place {
  readonly community: string;
  readonly poll: string;
}

export interface Election {
  readonly poll: Schema<'Poll'>;
  /** The poll's version. */
  readonly version: string;
  readonly proposal: Schema<'CandidateProposal'>;
  readonly timeline: Schema<'PollRoad'>;
  /** All nominations, oldest first. */
  readonly nominations: readonly Nomination[];
  /** The first page of the forms whose senders nobody has met yet. */
  readonly uncheckedForms: FormPage;
  readonly dismissedForms: FormPage;
}

/** Builds the path of the Candidates screen. `rest` is a nomination's ID, `publish` or `new`. */
export const candidatesPath = ({ community, poll }: Place, rest = ''): string =>
  linkTo(`candidates/${rest}`, community, poll);

/** Reviews and the list can be changed until the meeting is announced. */
export const isReviewPeriod = ({ state }: Schema<'Poll'>): boolean =>
  state === 'nominating' || state === 'candidates_published';

/** Candidates can be struck off after the ballot is fixed and before voting ends. */
export const isStrikePeriod = ({ state }: Schema<'Poll'>): boolean => state === 'announced' || state === 'open';

export const acceptsChanges = (poll: Schema<'Poll'>): boolean =>
  isReviewPeriod(poll) || poll.state === 'roll_published';

/** Whether the published list is up to date. */
export const isPublished = ({ poll, proposal }: Election): boolean =>
  poll.candidates !== undefined && !proposal.differs;

/** Whether the announced deadline for nominations is still to come. */
export const isDeadlineAhead = ({ timeline }: Election): boolean =>
  timeline.warnings.some(({ code }) => code === 'nomination_runs');

/** Lists the accepted candidates in stroke order. */
export const listAccepted = ({ proposal }: Election): readonly Schema<'ToBePublished'>[] =>
  proposal.groups.flatMap(({ members }) => members);

export const findCommitteeItem = ({ items }: Schema<'Poll'>) => items.find((item) => item.type === 'committee');

/** Reading the nominees' names is logged. */
function loadNominations({ community, poll }: Place): Promise<Nomination[]> {
  return readAll('/api/v1/communities/{community}/polls/{poll}/nominations', {
    path: { community, poll },
    query: { names: true },
  });
}

export async function loadElection(place: Place): Promise<Election> {
  const params = { path: { community: place.community, poll: place.poll } };
  const [{ value: poll, version }, proposal, timeline, nominations, uncheckedForms, dismissedForms] = await Promise.all(
    [
      versioned.GET('/api/v1/communities/{community}/polls/{poll}', { params }),
      api.GET('/api/v1/communities/{community}/polls/{poll}/candidates', { params }),
      readTimeline(params.path),
      loadNominations(place),
      loadForms(place, { state: 'open' }),
      loadForms(place, { state: 'dismissed' }),
    ],
  );

  return { poll, version, proposal, timeline, nominations, uncheckedForms, dismissedForms };
}
