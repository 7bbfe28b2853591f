/// <reference types="vite/types/importMeta.d.ts" />
/** Collects the screen definitions from each folder's `screens.ts` into the initial bundle. */
import type { Screen } from './screen.ts';

export const SCREENS: readonly Screen[] = Object.values(
  import.meta.glob<readonly Screen[]>('./*/screens.ts', { eager: true, import: 'SCREENS' }),
).flat();

/**
 * The tabs of the Community menu entry. Each name is also a source folder, the path of the tab's first screen, and a
 * section of the manual's `estate` page.
 */
export const COMMUNITY_TABS: readonly string[] = ['lists', 'petitions', 'issues', 'board', 'meetings', 'term'];
