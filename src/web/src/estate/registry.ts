/** The screens and cards of the estate's page. Each is loaded when it is first shown. */
import type { Component } from 'vue';

/** The tabs, by what stands behind `#/`. */
export type Tab = '' | 'votes' | 'board' | 'issues';

export type Loader = () => Promise<{ default: Component }>;

export interface Screen {
  /** Where "back" leads. */
  readonly tab: Tab;
  /** Its props are `estate`, and `more`: the rest of the address. It draws its own `<h1 tabindex="-1">`. */
  readonly load: Loader;
}

/** By the first word behind `#/`. */
export const SCREENS: Readonly<Record<string, Screen>> = {
  committee: { tab: '', load: () => import('./committee/CommitteeScreen.vue') },

  votes: { tab: 'votes', load: () => import('./votes/VotesScreen.vue') },
  lists: { tab: 'votes', load: () => import('./lists/ListScreen.vue') },
  petitions: { tab: '', load: () => import('./petitions/PetitionsScreen.vue') },

  board: { tab: 'board', load: () => import('./board/BoardScreen.vue') },

  issues: { tab: 'issues', load: () => import('./issues/IssuesScreen.vue') },
};

/** A card gets the prop `estate`, asks for its own data, and draws nothing if there are none. */
export const CARDS: Readonly<Record<'committee' | 'running' | 'latest' | 'last' | 'votes', readonly Loader[]>> = {
  // At the top of the first screen.
  committee: [() => import('./committee/CommitteeCard.vue')],
  // On the first screen, below the polls that run.
  running: [() => import('./lists/RunningCard.vue'), () => import('./issues/RaiseCard.vue')],
  // Below the newest notices.
  latest: [() => import('./issues/LatestIssues.vue')],
  // At the end of the first screen.
  last: [() => import('./petitions/PetitionsCard.vue')],
  // On the tab of votes, between the polls that run and those that are decided.
  votes: [() => import('./lists/ListsCard.vue')],
};
