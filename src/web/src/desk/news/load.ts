/** Loads what a poll has published outside its notices. */
import { orNone, type Schema } from '../../base/query.ts';
import { api, readAll } from '../client.ts';
import {
  describeAnswers,
  describeOrderLot,
  describeReasons,
  describeRollChanges,
  describeStrikes,
  describeTieLot,
  type News,
  type PublicObjection,
} from './texts.ts';

const readObjections = (poll: string): Promise<PublicObjection[]> =>
  readAll('/api/v1/public/polls/{poll}/objections', { path: { poll } });

export const loadAnswers = async (poll: string, about: string): Promise<News | undefined> =>
  describeAnswers(await readObjections(poll), about);

async function loadAllAnswers(poll: string): Promise<(News | undefined)[]> {
  const objections = await readObjections(poll);
  const topics = new Set(objections.map(({ about }) => about));
  return [...topics].map((about) => describeAnswers(objections, about));
}

export async function loadRollChanges(poll: string): Promise<News | undefined> {
  const details = await api.GET('/api/v1/public/polls/{poll}', { params: { path: { poll } } });
  const changes = details.roll_corrected
    ? await readAll('/api/v1/public/polls/{poll}/roll/corrections', { path: { poll } })
    : [];

  return describeRollChanges(changes, details.late_owners ?? []);
}

export async function loadReasons({ id, overrides }: Schema<'Poll'>): Promise<News | undefined> {
  const steps = await readAll('/api/v1/public/polls/{poll}/steps', { path: { poll: id } });
  return describeReasons(overrides, steps);
}

async function loadOrderLot(poll: string): Promise<News | undefined> {
  const { items } = await api.GET('/api/v1/public/polls/{poll}/candidates/lots', { params: { path: { poll } } });
  const lot = items[items.length - 1];
  return lot && describeOrderLot(lot);
}

const loadTieLot = async (poll: string): Promise<News | undefined> =>
  describeTieLot(await api.GET('/api/v1/public/polls/{poll}/tie-lot', { params: { path: { poll } } }));

export async function loadAllNews(poll: Schema<'Poll'>): Promise<News[]> {
  const loaders = [loadRollChanges(poll.id), loadOrderLot(poll.id), loadReasons(poll), loadTieLot(poll.id)];
  const [answers, others] = await Promise.all([orNone(loadAllAnswers(poll.id)), Promise.all(loaders.map(orNone))]);

  return [describeStrikes(poll), ...(answers ?? []), ...others].flatMap((news) => news ?? []);
}
