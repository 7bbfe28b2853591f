import type { Audience, Screen } from '../screen.ts';
import { ESTATE_TABS } from '../screens.ts';

const PARTS: Partial<Record<Audience, string>> = { teller: 'tellers', operator: 'operator' };

/**
 * The address of a screen's section in the manual (`docs/manual`). The screen's first role chooses the part, except for
 * the tabs of 小区事务, and the section's id is the beginning of its path. The path of 进度 is empty. 今天 is no
 * screen, and a different one for whoever is only an operator.
 */
export function helpLink(screen: Screen | undefined, isOnlyOperator = false): string {
  const section = screen ? screen.path.split('/')[0] || 'steps' : 'today';
  const part = ESTATE_TABS.includes(section)
    ? 'estate'
    : PARTS[screen?.roles[0] ?? (isOnlyOperator ? 'operator' : 'chair')];
  return `/help/${part ?? 'chair'}#${section}`;
}
