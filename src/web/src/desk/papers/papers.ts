/** Loads a poll and the state of its paper ballots. */
import { computed } from 'vue';
import { ask } from '../../base/asked.ts';
import { api, read } from '../client.ts';
import { rolesIn, usePlace } from '../work.ts';
import './papers.css';

export function usePapers(community: string, poll: string) {
  const params = { path: { community, poll } };
  const asked = ask(async () => {
    const [details, papers] = await Promise.all([
      read(api.GET('/api/v1/communities/{community}/polls/{poll}', { params })),
      read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers', { params })),
    ]);
    return { details, papers };
  });

  const context = usePlace();
  return { params, asked, isTeller: computed(() => rolesIn(context.community.value).includes('teller')) };
}
