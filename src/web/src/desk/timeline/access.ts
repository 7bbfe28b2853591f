import type { Audience } from '../screen.ts';
import { SCREENS } from '../screens.ts';

/** Whether any of these roles has the screen in its menu. Used to hide links that the user cannot follow. */
export const mayOpen = (path: string, roles: readonly Audience[]): boolean =>
  SCREENS.some((screen) => screen.path === path && screen.roles.some((role) => roles.includes(role)));
