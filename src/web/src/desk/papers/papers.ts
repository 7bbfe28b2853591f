/** Loads a poll with the state of its paper ballots and boxes. */
import { computed } from 'vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import { useCommunity, type PollPath } from '../parts/place.ts';
import './papers.css';

export interface PaperOverview {
  readonly details: Schema<'Poll'>;
  readonly papers: Schema<'Papers'>;
  readonly boxes: Schema<'Boxes'>;
}

export async function readOverview(path: PollPath): Promise<PaperOverview> {
  const params = { path };
  const [details, papers, boxes] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}', { params }),
    api.GET('/api/v1/communities/{community}/polls/{poll}/papers', { params }),
    api.GET('/api/v1/communities/{community}/polls/{poll}/papers/boxes', { params }),
  ]);
  return { details, papers, boxes };
}

export function usePapers(community: string, poll: string) {
  const { hasRole, isChair } = useCommunity();
  return {
    asked: useQuery(() => readOverview({ community, poll })),
    isTeller: computed(() => hasRole('teller')),
    isChair,
  };
}
