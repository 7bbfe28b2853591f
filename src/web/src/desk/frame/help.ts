import type { Audience, Screen } from '../screen.ts';
import { COMMUNITY_TABS } from '../screens.ts';

const MANUAL_PAGES: Partial<Record<Audience, string>> = { teller: 'tellers', operator: 'operator' };

/**
 * Returns the URL of a screen's section in the manual (`docs/manual`). The screen's first role selects the page, except
 * that the Community tabs have their own. The section id is the first path segment, or `steps` for the progress screen,
 * whose path is empty. Today has no `Screen`, and links to the operator's page for users with no other role.
 */
export function helpLink(screen: Screen | undefined, isOnlyOperator = false): string {
  const section = screen ? screen.path.split('/')[0] || 'steps' : 'today';
  const page = COMMUNITY_TABS.includes(section)
    ? 'estate'
    : MANUAL_PAGES[screen?.roles[0] ?? (isOnlyOperator ? 'operator' : 'chair')];
  return `/help/${page ?? 'chair'}#${section}`;
}
