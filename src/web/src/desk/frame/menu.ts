/**
 * The menu: eight entries, and one more each for an office and the operator, each with the screens that are its tabs.
 */
import {
  Building2,
  ChartColumn,
  ClipboardList,
  House,
  LayoutDashboard,
  Megaphone,
  Server,
  Settings,
  Users,
  Vote,
  type IconNode,
} from 'lucide';
import { said, type Said } from '../../audit/said.ts';
import { linkTo } from '../link.ts';
import type { Audience, Screen } from '../screen.ts';
import { ESTATE_TABS, SCREENS } from '../screens.ts';
import { W } from '../words.ts';
import type { Task } from '../work.ts';
import { BEFORE_VOTING, isUseful, type Situation } from './tab-rules.ts';

interface Entry {
  readonly name: Said;
  readonly icon: IconNode;
  readonly group?: Said;
  /** Paths of screens. The entry opens the first that is there. */
  readonly tabs: readonly string[];
  /** In these states of the poll it opens this tab instead. */
  readonly opens?: { readonly tab: string; readonly states: readonly string[] };
}

const BEFORE = said('会前准备', 'Preparing');
const DURING = said('投票和计票', 'Voting and counting');
const ALWAYS = said('平时', 'At any time');

/** 今天 is no screen of a folder: it has the address `/`. */
const TODAY = '/';

export const ENTRIES: readonly Entry[] = [
  { name: said('总览', 'Overview'), icon: LayoutDashboard, tabs: ['overview'] },
  { name: W.today, icon: House, tabs: [TODAY, ''] },
  {
    name: said('业主名册', 'Owners'),
    icon: Users,
    group: BEFORE,
    tabs: ['roll', 'roll/voters', 'roll/import', 'claims'],
  },
  {
    name: said('事项与候选人', 'Ballot'),
    icon: ClipboardList,
    group: BEFORE,
    tabs: ['items', 'nominations', 'polls/new'],
  },
  { name: said('公告与异议', 'Notices'), icon: Megaphone, group: BEFORE, tabs: ['notices', 'objections'] },
  {
    name: said('投票', 'Voting'),
    icon: Vote,
    group: DURING,
    tabs: ['turnout', 'deliveries', 'requests', 'papers', 'envelopes', 'offline', 'witness', 'mandates', 'opening'],
    opens: { tab: 'opening', states: BEFORE_VOTING },
  },
  {
    name: said('计票与结果', 'Count and result'),
    icon: ChartColumn,
    group: DURING,
    tabs: ['count', 'result', 'filing'],
    opens: { tab: 'result', states: ['counted', 'published', 'final', 'filed'] },
  },
  { name: said('小区事务', 'Community'), icon: Building2, group: ALWAYS, tabs: [...ESTATE_TABS, 'filed'] },
  {
    name: said('人员与设置', 'Staff and settings'),
    icon: Settings,
    group: ALWAYS,
    tabs: ['people', 'team', 'staff', 'settings', 'messages', 'rehearsal', 'log', 'retention', 'retention/taken-down'],
  },
  { name: said('系统', 'System'), icon: Server, group: ALWAYS, tabs: ['system', 'security', 'offices'] },
];

/** Who looks at the menu, and from where. */
export interface Viewpoint extends Situation {
  readonly roles: readonly Audience[];
  /** Empty if there is none. */
  readonly community: string;
  /** What waits for this person in this community, in all its polls. */
  readonly tasks: readonly Task[];
  /** On an office's screens, for somebody with no other work: 今天 would open just any of its estates. */
  readonly hidesToday?: boolean;
  /** The screen that is open; none for 今天. */
  readonly screen: Screen | undefined;
}

export interface MenuLink {
  readonly name: Said;
  readonly to: string;
  readonly lit: boolean;
  /** How many tasks wait there. */
  readonly tasks: number;
}

export interface MenuEntry extends MenuLink {
  readonly icon: IconNode;
  readonly group: Said | undefined;
  readonly tabs: readonly MenuLink[];
  /** The id of the poll that it leads to, if that is not the one shown. */
  readonly otherPoll: string | undefined;
}

const ALL_TABS = ENTRIES.flatMap(({ tabs }) => tabs);
const pathOf = (screen: Screen | undefined): string => (screen ? (screen.below ?? screen.path) : TODAY);

/** Of these tabs the one that a path is, or lies closest below. */
function tabOf(path: string, tabs: readonly string[]): string | undefined {
  return tabs
    .filter((tab) => path === tab || (tab !== '' && path.startsWith(`${tab}/`)))
    .sort((one, other) => other.length - one.length)[0];
}

function findTabOfTask(task: Task): string {
  const [path = ''] = task.screen.split('?');
  return tabOf(SCREENS.find((screen) => screen.path === path)?.below ?? path, ALL_TABS) ?? TODAY;
}

/** A tab without a use is still shown while it is open or has a task. */
function isShown(path: string, view: Viewpoint): boolean {
  const isOpen = tabOf(pathOf(view.screen), ALL_TABS) === path;
  return isOpen || isUseful(path, view) || view.tasks.some((task) => findTabOfTask(task) === path);
}

function findTab(path: string, view: Viewpoint): { path: string; name: Said; to: string } | undefined {
  const { roles, community, poll, hidesToday } = view;
  if (path === TODAY) return hidesToday ? undefined : { path, name: W.today, to: TODAY };
  const screen = SCREENS.find((one) => one.path === path);
  if (!screen || (screen.of !== 'service' && !community) || (screen.of === 'poll' && !poll)) return undefined;
  if (!screen.roles.some((role) => roles.includes(role)) || !isShown(path, view)) return undefined;
  return {
    path,
    name: path === 'deliveries' && poll?.isPaperOnly ? said('选票送达', 'Deliver ballots') : screen.name,
    to: linkTo(path, screen.of === 'service' ? '' : community, screen.of === 'poll' ? poll?.id : ''),
  };
}

/** The entries that have a tab for this person. At most one entry is lit, and at most one tab. */
export function buildMenu(view: Viewpoint): MenuEntry[] {
  const openTab = tabOf(pathOf(view.screen), ALL_TABS);
  const isHere = ({ of_poll: isOfPoll, poll }: Task): boolean => !isOfPoll || poll === view.poll?.id;
  return ENTRIES.flatMap(({ name, icon, group, tabs: paths, opens }) => {
    const found = paths.flatMap((path) => findTab(path, view) ?? []);
    const foundPaths = found.map(({ path }) => path);
    const lit = openTab !== undefined && paths.includes(openTab);
    const litTab = lit ? tabOf(pathOf(view.screen), foundPaths) : undefined;
    // Within a poll, the switch above counts what waits in the others. Elsewhere an entry counts for the whole estate.
    const waiting = view.tasks.filter(
      (task) => foundPaths.includes(findTabOfTask(task)) && (view.screen?.of !== 'poll' || isHere(task)),
    );
    const tabs = found.map((tab) => ({
      ...tab,
      lit: tab.path === litTab,
      tasks: tab.path === TODAY ? 0 : waiting.filter((task) => isHere(task) && findTabOfTask(task) === tab.path).length,
    }));
    const first =
      tabs.find(({ path }) => path === opens?.tab && opens.states.includes(view.poll?.state ?? '')) ?? tabs[0];
    if (!first) return [];
    // A badge must not lead into a poll where nothing waits.
    const [other] = first.path !== TODAY && !waiting.some(isHere) ? waiting : [];
    const to = other ? linkTo(findTabOfTask(other), view.community, other.poll) : first.to;
    const shown = paths.includes('nominations') && view.poll?.elects === false ? said('表决事项', 'Ballot') : name;
    // 今天 lists the tasks of all entries, so a count of only its own would contradict its list.
    return [
      {
        name: shown,
        icon,
        group,
        to,
        lit,
        tasks: first.path === TODAY ? 0 : waiting.length,
        tabs,
        otherPoll: other?.poll,
      },
    ];
  });
}
