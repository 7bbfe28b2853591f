/** The screens and cards of the estate's page. Each is loaded when it is first shown. */
import type { Component } from 'vue';

/** The tabs, named by the text after `#/` in the URL. */
export type Tab = '' | 'votes' | 'board' | 'issues';

export type Loader = () => Promise<{ default: Component }>;

export interface Screen {
  /** The tab that the back button opens. */
  readonly tab: Tab;
  /** Loads the component. It gets the props `estate` and `subpath` (the rest of the URL), and must render its own `<h1 tabindex="-1">`. */
  readonly load: Loader;
}

/** The screens, keyed by the first segment after `#/`. */
export const SCREENS: Readonly<Record<string, Screen>> = {
  committee: { tab: '', load: () => import('./committee/CommitteeScreen.vue') },

  votes: { tab: 'votes', load: () => import('./votes/VotesScreen.vue') },
  lists: { tab: 'votes', load: () => import('./lists/ListScreen.vue') },
  petitions: { tab: '', load: () => import('./petitions/PetitionsScreen.vue') },

  board: { tab: 'board', load: () => import('./board/BoardScreen.vue') },

  issues: { tab: 'issues', load: () => import('./issues/IssuesScreen.vue') },
};

/** Each card gets the prop `estate`, loads its own data, and renders nothing if it has no data. */
export const CARDS: Readonly<Record<'committee' | 'running' | 'latest' | 'last' | 'votes', readonly Loader[]>> = {
  // At the top of the first screen.
  committee: [() => import('./committee/CommitteeCard.vue')],
  // On the first screen, below the running polls.
  running: [() => import('./lists/RunningCard.vue'), () => import('./issues/RaiseCard.vue')],
  // Below the newest notices.
  latest: [() => import('./issues/LatestIssues.vue')],
  // At the end of the first screen.
  last: [() => import('./petitions/PetitionsCard.vue')],
  // On the votes tab, between the running polls and the decided ones.
  votes: [() => import('./lists/ListsCard.vue')],
};
