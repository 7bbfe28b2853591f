/** Loads a poll and its timeline for the Today and Progress screens. */
import type { Schema } from '../../base/query.ts';
import { api, versioned } from '../client.ts';

export interface Progress {
  readonly poll: Schema<'Poll'>;
  /** The poll's ETag, to send in `If-Match`. */
  readonly version: string;
  readonly timeline: Schema<'PollRoad'>;
}

/** Its plan waits for every notice's full period, even if nobody has recorded a posting yet. */
export function readTimeline(path: { community: string; poll: string }): Promise<Schema<'PollRoad'>> {
  const params = { path, query: { announce_today: false } };
  return api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params });
}

export async function readProgress(community: string, poll: string): Promise<Progress> {
  const params = { path: { community, poll } };
  const [{ value, version }, timeline] = await Promise.all([
    versioned.GET('/api/v1/communities/{community}/polls/{poll}', { params }),
    readTimeline(params.path),
  ]);
  return { poll: value, version, timeline };
}

export const isCounted = (state: string): boolean => ['counted', 'published', 'final', 'filed'].includes(state);
