/** The screens of the community page. Each is loaded when it is first shown. */
import type { Component } from 'vue';
import type { Tab } from '../base/tabs.ts';

export type Loader = () => Promise<{ default: Component }>;

export interface Screen {
  /** The tab that the back button opens, unless the owner came from another. */
  readonly tab: Tab;
  /** Whether Back returns to the previous screen, such as a code form, instead of a tab. */
  readonly isDetour?: boolean;
  /**
   * Loads the component. It gets the props `community` and `subpath` (the rest of the URL), and must render its own
   * `<h1 tabindex="-1">`.
   */
  readonly load: Loader;
}

const WAYS: Screen = { tab: 'votes', isDetour: true, load: () => import('./ways/WaysScreen.vue') };

/** The screens, keyed by the first segment after `#/`. */
export const SCREENS: Readonly<Record<string, Screen>> = {
  committee: { tab: '', load: () => import('./committee/CommitteeScreen.vue') },

  votes: { tab: 'votes', load: () => import('./votes/VotesScreen.vue') },
  lists: { tab: 'votes', load: () => import('./lists/ListScreen.vue') },
  petitions: { tab: '', load: () => import('./petitions/PetitionsScreen.vue') },

  board: { tab: 'board', load: () => import('./board/BoardScreen.vue') },

  issues: { tab: 'issues', load: () => import('./issues/IssuesScreen.vue') },

  me: { tab: 'me', load: () => import('./me/MeScreen.vue') },
  check: { tab: '', isDetour: true, load: () => import('./me/CheckScreen.vue') },

  phone: { tab: '', isDetour: true, load: () => import('./claims/PhoneScreen.vue') },
  register: { tab: '', isDetour: true, load: () => import('./claims/RegisterScreen.vue') },
  away: WAYS,
  paper: WAYS,
  slip: WAYS,
};
