/** Works out the status of each step between announcing a poll and opening it. */
import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import { unlessRefused } from '../parts/unless-refused.ts';
import { readTimeline } from '../timeline/progress.ts';

export type Trustees = Schema<'TrusteeTable'>;

/** The state of a poll's preparation. A field is `undefined` until its step has been completed. */
export interface Preparation {
  readonly poll: Schema<'Poll'>;
  readonly timeline: Schema<'PollRoad'>;
  readonly trustees: Trustees | undefined;
  readonly voters: Schema<'VotersShown'> | undefined;
  readonly opening: Schema<'OpeningShown'> | undefined;
  /** Slip counts by stairwell. Empty until the voters are locked. */
  readonly stairs: readonly Schema<'SlipsOfStair'>[];
  /** Problems that would stop voting from opening on time. */
  readonly blockers: readonly Schema<'Blocker'>[];
  readonly isDelayed: boolean;
}

export async function readPreparation(community: string, id: string): Promise<Preparation> {
  const params = { path: { community, poll: id } };
  const [poll, trustees, voters, opening, timeline] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}', { params }),
    unlessRefused(api.GET('/api/v1/communities/{community}/polls/{poll}/trustees', { params }), 404),
    unlessRefused(api.GET('/api/v1/communities/{community}/polls/{poll}/voters', { params }), 404),
    unlessRefused(api.GET('/api/v1/communities/{community}/polls/{poll}/opening', { params }), 404),
    readTimeline(params.path),
  ]);

  const opens = poll.meeting?.opens ?? '';
  // Ignore blockers that will expire before voting is due to open.
  const blocksOpening = ({ code, until }: Schema<'Blocker'>): boolean =>
    code !== 'too_early' && (until === undefined || Date.parse(until) > Date.parse(opens));
  const blockers = timeline.next?.action === 'open' ? timeline.next.blockers.filter(blocksOpening) : [];

  return {
    poll,
    timeline,
    trustees,
    voters,
    opening,
    stairs: voters ? await readStairs(community, id) : [],
    blockers,
    isDelayed: timeline.start_delayed ?? false,
  };
}

/** Loads slip counts in natural order of building and stairwell. Returns an empty list if access is denied. */
export async function readStairs(community: string, poll: string): Promise<readonly Schema<'SlipsOfStair'>[]> {
  const request = api.GET('/api/v1/communities/{community}/polls/{poll}/slips/deliveries', {
    params: { path: { community, poll } },
  });
  const { stairs = [] } = (await unlessRefused(request, 403)) ?? {};

  const collator = new Intl.Collator('zh-CN', { numeric: true });
  return [...stairs].sort(
    (one, other) => collator.compare(one.building, other.building) || collator.compare(one.stair, other.stair),
  );
}

/** Counts the slips that need printing, which excludes those sent by SMS. */
export const countPaperSlips = (stair: Schema<'SlipsOfStair'>): number =>
  stair.in_person + stair.household + stair.letterbox + stair.post + stair.waiting;

export type StepName = 'trustees' | 'voters' | 'points' | 'keys' | 'opening' | 'slips';
/** `now` is ready for the chair, `waits` depends on other people, and `later` depends on an earlier step. */
export type StepStatus = 'done' | 'now' | 'waits' | 'later';

export interface Step {
  readonly name: StepName;
  readonly status: StepStatus;
}

/** Whether the service is the trustee, or will be. Trustees who have begun their keys are never replaced. */
export function usesServiceKey({ poll, trustees, opening }: Preparation): boolean {
  if (opening) return opening.service_key === true;
  return poll.paper_only === true && (trustees?.messages.length ?? 0) === 0;
}

export function listPreparationSteps(preparation: Preparation): readonly Step[] {
  const { poll, trustees, voters, opening, stairs } = preparation;
  const announced = poll.state === 'announced';
  const votersStep: Step = { name: 'voters', status: voters ? 'done' : announced ? 'now' : 'later' };
  if (usesServiceKey(preparation))
    return [votersStep, { name: 'opening', status: opening ? 'done' : voters && announced ? 'now' : 'later' }];

  const steps: Step[] = [{ name: 'trustees', status: trustees ? 'done' : 'now' }, votersStep];
  if (voters?.made_by === 'authority') steps.push({ name: 'points', status: voters.waiting === 0 ? 'done' : 'now' });

  const hasKey = trustees?.list !== undefined;
  const hasAllCredentials = voters?.waiting === 0;
  steps.push({ name: 'keys', status: hasKey ? 'done' : trustees ? 'waits' : 'later' });
  steps.push({
    name: 'opening',
    status: opening ? 'done' : hasKey && hasAllCredentials && announced ? 'now' : 'later',
  });
  if (poll.paper_only) return steps;

  const handedOut = stairs.length > 0 && stairs.every((stair) => stair.waiting === 0);
  steps.push({
    name: 'slips',
    status:
      !voters || !hasAllCredentials ? 'later' : handedOut ? 'done' : voters.made_by === 'authority' ? 'waits' : 'now',
  });
  return steps;
}
