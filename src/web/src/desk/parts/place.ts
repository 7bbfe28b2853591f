/** Tells a part of a screen where it is. A screen is mounted anew when its community or poll changes. */
import { computed } from 'vue';
import { useRoute } from 'vue-router';
import { usePlace } from '../work.ts';

export interface PollPath {
  readonly community: string;
  readonly poll: string;
}

/** Returns the ids in the URL of a poll's screen. */
export function usePollPath(): PollPath {
  const { params } = useRoute();
  return { community: String(params['community']), poll: String(params['poll']) };
}

/** Returns the id in the URL of a community's screen, the user's roles there, and what its polls do with the roll. */
export function useCommunity() {
  const { community: overview, roles, hasRole, isChair, isInGroup } = usePlace();
  const findPollIn = (...states: readonly string[]) =>
    overview.value?.polls.find(({ state }) => states.includes(state));

  return {
    community: String(useRoute().params['community']),
    overview,
    roles,
    hasRole,
    findPollIn,
    isChair,
    isEditor: isInGroup,
    /** A poll whose roll is published and can still be corrected. */
    pollOnDisplay: computed(() => findPollIn('roll_published', 'nominating', 'candidates_published')),
  };
}
