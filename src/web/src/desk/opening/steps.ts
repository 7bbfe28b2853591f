/** The steps between the announcement and the voting, and which of them can be taken now. */
import { Refused } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';

export type Trustees = Schema<'TrusteeTable'>;

/** What the service knows about a poll's preparation. What is missing is not there yet. */
export interface Preparation {
  readonly poll: Schema<'Poll'>;
  readonly trustees: Trustees | undefined;
  readonly voters: Schema<'VotersShown'> | undefined;
  readonly opening: Schema<'OpeningShown'> | undefined;
  /** The states of the slips by stair; none before the voters are frozen. */
  readonly stairs: readonly Schema<'SlipsOfStair'>[];
  /** What keeps the voting from beginning at its time. */
  readonly blockers: readonly Schema<'Blocker'>[];
  readonly isDelayed: boolean;
}

/** The answer, or nothing where there is none yet. */
const unlessMissing = <T>(asked: Promise<T>): Promise<T | undefined> =>
  asked.catch((reason: unknown) =>
    reason instanceof Refused && reason.status === 404 ? undefined : Promise.reject(reason as Error),
  );

export async function readPreparation(community: string, id: string): Promise<Preparation> {
  const params = { path: { community, poll: id } };
  const [poll, trustees, voters, opening, road] = await Promise.all([
    read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
    unlessMissing(read(api.GET('/api/v1/communities/{community}/polls/{poll}/trustees', { params }))),
    unlessMissing(read(api.GET('/api/v1/communities/{community}/polls/{poll}/voters', { params }))),
    unlessMissing(read(api.GET('/api/v1/communities/{community}/polls/{poll}/opening', { params }))),
    read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params })),
  ]);
  const opens = poll.meeting?.opens ?? '';
  // Time passes by itself; what ends before the voting begins does not keep it.
  const stays = ({ code, until }: Schema<'Blocker'>): boolean =>
    code !== 'too_early' && (until === undefined || Date.parse(until) > Date.parse(opens));
  const blockers = road.next?.action === 'open' ? road.next.blockers.filter(stays) : [];
  return {
    poll,
    trustees,
    voters,
    opening,
    stairs: voters ? await readStairs(community, id) : [],
    blockers,
    isDelayed: road.start_delayed ?? false,
  };
}

/** The stairs by building, as people count them. Auditors see none. */
export async function readStairs(community: string, poll: string): Promise<readonly Schema<'SlipsOfStair'>[]> {
  const asked = read(
    api.GET('/api/v1/communities/{community}/polls/{poll}/slips/deliveries', { params: { path: { community, poll } } }),
  );
  const { stairs } = await asked.catch((reason: unknown) =>
    reason instanceof Refused && reason.status === 403 ? { stairs: [] } : Promise.reject(reason as Error),
  );
  const collator = new Intl.Collator('zh-CN', { numeric: true });
  return [...stairs].sort(
    (one, other) => collator.compare(one.building, other.building) || collator.compare(one.stair, other.stair),
  );
}

/** Slips on paper: those that went out as a message are not printed. */
export const onPaper = (stair: Schema<'SlipsOfStair'>): number =>
  stair.in_person + stair.household + stair.letterbox + stair.post + stair.waiting;

export type StepName = 'trustees' | 'voters' | 'points' | 'keys' | 'opening' | 'slips';
/** `now`: the chair can take it. `waits`: others have to do something. `later`: an earlier step is missing. */
export type Standing = 'done' | 'now' | 'waits' | 'later';

export interface Step {
  readonly name: StepName;
  readonly standing: Standing;
}

export function stepsOf({ poll, trustees, voters, opening, stairs }: Preparation): readonly Step[] {
  const announced = poll.state === 'announced';
  const own: Step[] = [
    { name: 'trustees', standing: trustees ? 'done' : 'now' },
    { name: 'voters', standing: voters ? 'done' : announced ? 'now' : 'later' },
  ];
  if (voters?.made_by === 'authority') own.push({ name: 'points', standing: voters.waiting === 0 ? 'done' : 'now' });
  const [made, whole] = [trustees?.list !== undefined, voters?.waiting === 0];
  own.push({ name: 'keys', standing: made ? 'done' : trustees ? 'waits' : 'later' });
  own.push({ name: 'opening', standing: opening ? 'done' : made && whole && announced ? 'now' : 'later' });
  if (poll.paper_only) return own;

  const handedOut = stairs.length > 0 && stairs.every((stair) => stair.waiting === 0);
  own.push({
    name: 'slips',
    standing: !voters || !whole ? 'later' : handedOut ? 'done' : voters.made_by === 'authority' ? 'waits' : 'now',
  });
  return own;
}
