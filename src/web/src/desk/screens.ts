/// <reference types="vite/types/importMeta.d.ts" />
/** All screens of the desk that the first load knows of: those in the `screens.ts` of each folder. */
import type { Screen } from './screen.ts';

export const SCREENS: readonly Screen[] = Object.values(
  import.meta.glob<readonly Screen[]>('./*/screens.ts', { eager: true, import: 'SCREENS' }),
).flat();

/**
 * The tabs of 小区事务 for the years between polls. Each is a folder, the path of its first screen, and a section of
 * the manual's part `estate`.
 */
export const ESTATE_TABS: readonly string[] = ['lists', 'petitions', 'issues', 'board', 'meetings', 'term'];
