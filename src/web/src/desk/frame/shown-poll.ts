/** The poll shown in the top bar and the menu. It may be a finished poll, which `work` does not include. */
import { computed, shallowRef, watch, type ComputedRef } from 'vue';
import { useRoute } from 'vue-router';
import type { Phase } from '../../api/enums.ts';
import type { Schema } from '../../base/query.ts';
import { readPoll } from '../polls.ts';
import { usePlace, work } from '../work.ts';

export interface ShownPoll {
  readonly id: string;
  readonly title: string;
  readonly state: Phase;
  readonly decided_nothing: boolean | undefined;
  /** Whether the poll includes an election. Undefined until its details have loaded. */
  readonly elects: boolean | undefined;
  readonly hasSignedBallots: boolean;
}

export function useShownPoll(): ComputedRef<ShownPoll | undefined> {
  const route = useRoute();
  const context = usePlace();
  const id = computed(() => String(route.params['poll'] ?? context.poll.value?.poll ?? ''));

  const details = shallowRef<Schema<'Poll'>>();
  watch(
    [id, work],
    async ([poll]) => {
      const community = context.community.value;
      if (!poll || !community?.roles.length) return;

      // Ignore errors. The menu works without the details, and the screen reports its own errors.
      const response = await readPoll({ community: community.community, poll }).catch(() => undefined);
      if (response?.id === id.value) details.value = response;
    },
    { immediate: true },
  );

  return computed(() => {
    const loaded = details.value?.id === id.value ? details.value : undefined;
    const poll = context.poll.value ?? loaded;
    return (
      poll && {
        id: id.value,
        title: poll.title,
        state: poll.state,
        decided_nothing: poll.decided_nothing,
        hasSignedBallots: poll.ballot === 'signed',
        elects: loaded?.items.some(({ type }) => type === 'committee'),
      }
    );
  });
}
