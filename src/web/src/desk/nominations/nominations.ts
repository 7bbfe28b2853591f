/** Loads what the Candidates screen shows about a poll. */
import type { RowOf, Schema } from '../../base/query.ts';
import { api, readAll } from '../client.ts';
import { linkTo } from '../link.ts';
import type { Names } from '../roll/staff.ts';
import { readProgress, type Progress } from '../timeline/progress.ts';
import type { NominationPath } from './requests.ts';
import { loadForms, type FormPage } from './unchecked.ts';

export type Nomination = RowOf<'/api/v1/communities/{community}/polls/{poll}/nominations'>;
export type NominationDetails = Schema<'NominationDetails'>;

export interface Place {
  readonly community: string;
  readonly poll: string;
}

export interface Election extends Progress {
  readonly proposal: Schema<'CandidateProposal'>;
  /** All nominations, oldest first. */
  readonly nominations: readonly Nomination[];
  /** The first page of the forms whose senders nobody has met yet. */
  readonly uncheckedForms: FormPage;
  readonly dismissedForms: FormPage;
}

/** The nomination under review. Every part of the review takes these as its props. */
export interface OpenNomination {
  readonly path: NominationPath;
  readonly version: string;
  readonly details: NominationDetails;
  readonly nominee: Schema<'Nominee'>;
  readonly poll: Schema<'Poll'>;
  readonly names: Names | undefined;
  readonly isChair: boolean;
  /** Loads the latest version of the nomination and of the queue. */
  readonly reload: () => Promise<void>;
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
export async function loadElection(place: Place): Promise<Election> {
  const params = { path: place };
  const [progress, proposal, nominations, uncheckedForms, dismissedForms] = await Promise.all([
    readProgress(place.community, place.poll),
    api.GET('/api/v1/communities/{community}/polls/{poll}/candidates', { params }),
    readAll('/api/v1/communities/{community}/polls/{poll}/nominations', { ...params, query: { names: true } }),
    loadForms(place, { state: 'open' }),
    loadForms(place, { state: 'dismissed' }),
  ]);

  return { ...progress, proposal, nominations, uncheckedForms, dismissedForms };
}
