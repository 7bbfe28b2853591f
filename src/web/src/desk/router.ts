/**
 * Routes look like `/desk#/c/COMMUNITY/roll/import`. The screen, filter and row are in the URL fragment, so the Back
 * button works, links can be shared, and proxy logs do not reveal which owner was viewed.
 */
import { createRouter, createWebHashHistory, type Router } from 'vue-router';
import { trimStaffRoute } from '../base/link.ts';
import { linkTo } from './link.ts';
import type { Screen } from './screen.ts';
import { SCREENS } from './screens.ts';
import { quiet } from './told.ts';

/** Returns a screen's route pattern. */
const pattern = ({ of, path }: Screen): string =>
  linkTo(path, of === 'service' ? '' : ':community', of === 'poll' ? ':poll' : '');

// Clean up the URL first, because the router reads it on creation.
const openedRoute = trimStaffRoute(location.hash);
if (openedRoute !== location.hash) history.replaceState(null, '', openedRoute);

export const router: Router = createRouter({
  history: createWebHashHistory('/desk'),
  routes: [
    { path: '/', component: () => import('./today/TodayScreen.vue') },
    ...SCREENS.map((screen) => ({ path: pattern(screen), component: screen.load, props: true, meta: { screen } })),
    // An old link may point to a screen that no longer exists.
    { path: '/:rest(.*)*', redirect: '/' },
  ],
  scrollBehavior: (_, __, savedPosition) => savedPosition ?? { top: 0 },
});

// If a screen fails to load, the reload button should lead to it.
router.onError((_, to) => {
  window.yepiaoFragment = `#${to.fullPath}`;
});

router.afterEach((to, from) => {
  delete window.yepiaoFragment;

  // Keep the status message if only the query string changed.
  if (to.path !== from.path) quiet();
});
