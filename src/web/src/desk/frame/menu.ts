/** Defines the menu entries and their tabs, and builds the menu for the current user. */
import {
  Building2,
  ChartColumn,
  ClipboardList,
  ContactRound,
  House,
  LayoutDashboard,
  Megaphone,
  Server,
  Settings,
  Users,
  Vote,
  type IconNode,
} from 'lucide';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { linkTo } from '../link.ts';
import type { Screen } from '../screen.ts';
import { COMMUNITY_TABS, SCREENS } from '../screens.ts';
import { DESK_TEXTS } from '../words.ts';
import type { Task } from '../work.ts';
import { BEFORE_VOTING, isTabRelevant, type Situation } from './tab-rules.ts';

interface Entry {
  readonly name: Bilingual;
  readonly icon: IconNode;
  readonly group?: Bilingual;
  /** The paths of the entry's screens. The entry opens the first one that is available. */
  readonly tabs: readonly string[];
  /** A different tab to open while the poll is in one of these states. */
  readonly opens?: { readonly tab: string; readonly states: readonly string[] };
}

const PREPARATION_GROUP = bilingual('会前准备', 'Preparation');
const VOTING_GROUP = bilingual('投票和计票', 'Voting and counting');
const GENERAL_GROUP = bilingual('平时', 'General');

/** The path of the Today screen, which is not listed in `SCREENS`. */
const TODAY = '/';

export const ENTRIES: readonly Entry[] = [
  { name: bilingual('总览', 'Overview'), icon: LayoutDashboard, tabs: ['overview'] },
  { name: DESK_TEXTS.today, icon: House, tabs: [TODAY, ''] },
  {
    name: bilingual('业主名册', 'Owners'),
    icon: Users,
    group: PREPARATION_GROUP,
    tabs: ['roll', 'roll/voters', 'claims', 'roll/import', 'heirs'],
  },
  {
    name: bilingual('表决事项', 'Ballot'),
    icon: ClipboardList,
    group: PREPARATION_GROUP,
    tabs: ['items', 'polls/new'],
  },
  { name: bilingual('候选人', 'Candidates'), icon: ContactRound, group: PREPARATION_GROUP, tabs: ['candidates'] },
  {
    name: bilingual('公告与异议', 'Notices'),
    icon: Megaphone,
    group: PREPARATION_GROUP,
    tabs: ['notices', 'objections'],
  },
  {
    name: bilingual('投票', 'Voting'),
    icon: Vote,
    group: VOTING_GROUP,
    tabs: ['homes', 'turnout', 'papers', 'envelopes', 'witness', 'mandates', 'opening'],
    opens: { tab: 'opening', states: BEFORE_VOTING },
  },
  {
    name: bilingual('计票与结果', 'Count and result'),
    icon: ChartColumn,
    group: VOTING_GROUP,
    tabs: ['count', 'result', 'filing'],
    opens: { tab: 'result', states: ['counted', 'published', 'final', 'filed'] },
  },
  {
    name: bilingual('小区事务', 'Community'),
    icon: Building2,
    group: GENERAL_GROUP,
    tabs: [...COMMUNITY_TABS, 'filed'],
  },
  {
    name: bilingual('人员与设置', 'Staff and settings'),
    icon: Settings,
    group: GENERAL_GROUP,
    tabs: [
      'people',
      'team',
      'staff',
      'confirmations',
      'settings',
      'messages',
      'rehearsal',
      'log',
      'retention',
      'retention/taken-down',
    ],
  },
  { name: bilingual('系统', 'System'), icon: Server, group: GENERAL_GROUP, tabs: ['system', 'security', 'offices'] },
];

/** The user and location that the menu is built for. */
export interface Viewpoint extends Situation {
  /** The id of the current community, or empty if there is none. */
  readonly community: string;
  /** The user's pending tasks across all of the community's polls. */
  readonly tasks: readonly Task[];
  /** Set on office screens for users with no other role, for whom Today would show an arbitrary community. */
  readonly hidesToday?: boolean;
  /** The current screen, or undefined on Today. */
  readonly screen: Screen | undefined;
}

export interface MenuLink {
  readonly name: Bilingual;
  readonly to: string;
  readonly lit: boolean;
  /** The number of pending tasks behind this link. */
  readonly tasks: number;
}

export interface MenuEntry extends MenuLink {
  readonly icon: IconNode;
  readonly group: Bilingual | undefined;
  readonly tabs: readonly MenuLink[];
  /** The id of the poll that the entry links to, if it is not the current poll. */
  readonly otherPoll: string | undefined;
}

const ALL_TABS = ENTRIES.flatMap(({ tabs }) => tabs);
const pathOf = (screen: Screen | undefined): string => (screen ? (screen.below ?? screen.path) : TODAY);

/** Returns the tab whose path is the longest prefix of `path`. */
function tabOf(path: string, tabs: readonly string[]): string | undefined {
  return tabs
    .filter((tab) => path === tab || (tab !== '' && path.startsWith(`${tab}/`)))
    .sort((one, other) => other.length - one.length)[0];
}

function findTabOfTask(task: Task): string {
  const [path = ''] = task.screen.split('?');
  return tabOf(SCREENS.find((screen) => screen.path === path)?.below ?? path, ALL_TABS) ?? TODAY;
}

/** A tab that is normally hidden is still shown while it is open or has a task. */
function isShown(path: string, view: Viewpoint): boolean {
  const isOpen = tabOf(pathOf(view.screen), ALL_TABS) === path;
  return isOpen || isTabRelevant(path, view) || view.tasks.some((task) => findTabOfTask(task) === path);
}

function findTab(path: string, view: Viewpoint): { path: string; name: Bilingual; to: string } | undefined {
  const { roles, community, poll, hidesToday } = view;
  if (path === TODAY) return hidesToday ? undefined : { path, name: DESK_TEXTS.today, to: TODAY };

  const screen = SCREENS.find((one) => one.path === path);
  if (!screen || (screen.of !== 'service' && !community) || (screen.of === 'poll' && !poll)) return undefined;
  if (!screen.roles.some((role) => roles.includes(role)) || !isShown(path, view)) return undefined;

  return {
    path,
    name: screen.name,
    to: linkTo(path, screen.of === 'service' ? '' : community, screen.of === 'poll' ? poll?.id : ''),
  };
}

/** Returns the entries that have a tab for this user. At most one entry and one tab are highlighted. */
export function buildMenu(view: Viewpoint): MenuEntry[] {
  const openTab = tabOf(pathOf(view.screen), ALL_TABS);
  const isInCurrentPoll = ({ of_poll: isOfPoll, poll }: Task): boolean => !isOfPoll || poll === view.poll?.id;

  return ENTRIES.flatMap(({ name, icon, group, tabs: paths, opens }) => {
    const visibleTabs = paths.flatMap((path) => findTab(path, view) ?? []);
    const visiblePaths = visibleTabs.map(({ path }) => path);
    const lit = openTab !== undefined && paths.includes(openTab);
    const activeTab = lit ? tabOf(pathOf(view.screen), visiblePaths) : undefined;

    // On a poll's screens, count only that poll's tasks, because the poll switcher counts the rest. Elsewhere, count
    // the whole community's tasks.
    const pendingTasks = view.tasks.filter(
      (task) => visiblePaths.includes(findTabOfTask(task)) && (view.screen?.of !== 'poll' || isInCurrentPoll(task)),
    );
    const tabs = visibleTabs.map((tab) => ({
      ...tab,
      lit: tab.path === activeTab,
      tasks:
        tab.path === TODAY
          ? 0
          : pendingTasks.filter((task) => isInCurrentPoll(task) && findTabOfTask(task) === tab.path).length,
    }));

    const defaultTab =
      tabs.find(({ path }) => path === opens?.tab && opens.states.includes(view.poll?.state ?? '')) ?? tabs[0];
    if (!defaultTab) return [];

    // If all of the entry's tasks are in other polls, link to one of those polls.
    const [other] = defaultTab.path !== TODAY && !pendingTasks.some(isInCurrentPoll) ? pendingTasks : [];
    const to = other ? linkTo(findTabOfTask(other), view.community, other.poll) : defaultTab.to;

    // Today lists every entry's tasks, so it gets no badge. Counting only its own would contradict that list.
    const tasks = defaultTab.path === TODAY ? 0 : pendingTasks.length;
    return [{ name, icon, group, to, lit, tasks, tabs, otherPoll: other?.poll }];
  });
}
