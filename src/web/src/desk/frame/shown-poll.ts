/** The poll that the frame shows: also one that has ended, which the list of work leaves out. */
import { computed, shallowRef, watch, type ComputedRef } from 'vue';
import { useRoute } from 'vue-router';
import type { Phase } from '../../api/enums.ts';
import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';
import { usePlace, work } from '../work.ts';

export interface ShownPoll {
  readonly id: string;
  readonly title: string;
  readonly state: Phase;
  readonly decided_nothing: boolean | undefined;
  /** Whether it has an election; undefined until the service has said so. */
  readonly elects: boolean | undefined;
  readonly isPaperOnly: boolean | undefined;
}

export function useShownPoll(): ComputedRef<ShownPoll | undefined> {
  const route = useRoute();
  const place = usePlace();
  const id = computed(() => String(route.params['poll'] ?? place.poll.value?.poll ?? ''));
  const details = shallowRef<Schema<'Poll'>>();
  watch(
    [id, work],
    async ([poll]) => {
      const community = place.community.value;
      if (!poll || !community?.roles.length) return;
      // The menu does without it, and the screen itself says what went wrong.
      const answer = await read(
        api.GET('/api/v1/communities/{community}/polls/{poll}', {
          params: { path: { community: community.community, poll } },
        }),
      ).catch(() => undefined);
      if (answer?.id === id.value) details.value = answer;
    },
    { immediate: true },
  );
  return computed(() => {
    const known = details.value?.id === id.value ? details.value : undefined;
    const poll = place.poll.value ?? known;
    return (
      poll && {
        id: id.value,
        title: poll.title,
        state: poll.state,
        decided_nothing: poll.decided_nothing,
        isPaperOnly: known?.paper_only,
        elects: known?.items.some(({ type }) => type === 'committee'),
      }
    );
  });
}
