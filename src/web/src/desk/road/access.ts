import type { Audience } from '../screen.ts';
import { SCREENS } from '../screens.ts';

/** Whether somebody with these roles has the screen in their menu. Nobody is sent where they would be refused. */
export const mayOpen = (path: string, roles: readonly Audience[]): boolean =>
  SCREENS.some((screen) => screen.path === path && screen.roles.some((role) => roles.includes(role)));
