/** Tests the staff console's menu entries, tabs, highlighting and badges for each role. */
import { describe, expect, it } from 'vitest';
import { buildMenu, ENTRIES, type Viewpoint } from '../src/desk/frame/menu.ts';
import { COMMUNITY_TABS, SCREENS } from '../src/desk/screens.ts';
import { createTask } from './community-task.ts';

const CHAIR: Viewpoint = {
  roles: ['chair'],
  community: 'c1',
  poll: { id: 'p1', state: 'open', elects: true },
  tasks: [],
  screen: undefined,
};
const tabsOf = (view: Viewpoint): string[] => buildMenu(view).flatMap(({ tabs }) => tabs.map(({ to }) => to));

describe('the staff console menu', () => {
  it('has nine entries for the chair', () => {
    expect(buildMenu(CHAIR).map(({ name }) => name.zh)).toEqual([
      '今天',
      '业主名册',
      '表决事项',
      '候选人',
      '公告与异议',
      '投票',
      '计票与结果',
      '小区事务',
      '人员与设置',
    ]);
  });

  it('groups community affairs under one entry, which exists before any poll', () => {
    expect(ENTRIES).toHaveLength(11);
    const affairs = buildMenu({ ...CHAIR, poll: undefined }).find(({ name }) => name.zh === '小区事务');
    const own = SCREENS.filter(({ path, roles }) => COMMUNITY_TABS.includes(path) && roles.includes('chair')).map(
      ({ path }) => `/c/c1/${path}`,
    );
    expect(affairs?.tabs.map(({ to }) => to).sort()).toEqual([...own, '/c/c1/filed'].sort());
  });

  it('shows System only to the operator, even before a community exists', () => {
    expect(tabsOf({ ...CHAIR, roles: ['operator'], community: '', poll: undefined })).toEqual([
      '/',
      '/system',
      '/security',
      '/offices',
    ]);
    expect(tabsOf({ ...CHAIR, roles: ['operator'] })).toContain('/system');
    expect(tabsOf(CHAIR)).not.toContain('/system');
  });

  it('shows the overview only to office staff', () => {
    expect(tabsOf({ ...CHAIR, roles: ['supervisor', 'office'] })[0]).toBe('/overview');
    expect(tabsOf({ ...CHAIR, roles: ['supervisor', 'operator'] })).not.toContain('/overview');
  });

  it('lets office staff edit only their own office’s communities', () => {
    expect(tabsOf({ ...CHAIR, roles: ['supervisor', 'office', 'community_office'] })).toContain('/c/c1/settings');
    expect(tabsOf({ ...CHAIR, roles: ['supervisor', 'office'] })).not.toContain('/c/c1/settings');
  });

  it('highlights one entry and at most one tab on every community screen, for every role', () => {
    for (const screen of SCREENS.filter(({ of }) => of !== 'service')) {
      for (const role of screen.roles) {
        const menu = buildMenu({ ...CHAIR, roles: [role], screen });
        expect(
          menu.filter(({ lit }) => lit),
          `${screen.path} ${role}`,
        ).toHaveLength(1);
        expect(
          menu.flatMap(({ tabs }) => tabs).filter(({ lit }) => lit).length,
          `${screen.path} ${role}`,
        ).toBeLessThanOrEqual(1);
      }
    }
  });

  it('still links to the URLs that users may have bookmarked', () => {
    const community = [
      'roll',
      'roll/import',
      'claims',
      'filed',
      'people',
      'settings',
      'messages',
      'rehearsal',
      'log',
      'retention',
    ].map((path) => `/c/c1/${path}`);
    const poll =
      'items candidates notices objections homes turnout papers envelopes witness mandates opening count result filing staff'.split(
        ' ',
      );
    expect(tabsOf({ ...CHAIR, roles: ['chair', 'teller'] })).toEqual(
      expect.arrayContaining(['/', '/c/c1/p/p1', ...community, ...poll.map((path) => `/c/c1/p/p1/${path}`)]),
    );
  });

  it('hides tabs that do not apply', () => {
    expect(tabsOf({ ...CHAIR, poll: { id: 'p1', state: 'open', elects: false } })).not.toContain(
      '/c/c1/p/p1/candidates',
    );
    expect(tabsOf(CHAIR)).not.toContain('/c/c1/polls/new');
    expect(tabsOf({ ...CHAIR, poll: undefined }).filter((to) => /\/p\/|polls/.test(to))).toEqual(['/c/c1/polls/new']);
  });

  it('adds the tabs of a first election as they become useful', () => {
    const view: Viewpoint = { ...CHAIR, roles: ['chair', 'teller'], lacksCommittee: true, lacksSms: true };
    const listTabs = (state: string): string[] => tabsOf({ ...view, poll: { id: 'p1', state, elects: true } });
    const states = ['draft', 'roll_published', 'announced', 'open', 'closed', 'counted'];

    expect(states.map((state) => listTabs(state).length)).toEqual([20, 22, 27, 29, 30, 31]);
    for (const path of ['term', 'meetings', 'messages']) expect(listTabs('open')).not.toContain(`/c/c1/${path}`);
  });

  it('shows a teller only the voting tabs that apply today', () => {
    const listTabs = (state: string): string[] | undefined =>
      buildMenu({
        ...CHAIR,
        roles: ['member', 'teller'],
        lacksPublicAddress: true,
        poll: { id: 'p1', state },
      })
        .find(({ name }) => name.zh === '投票')
        ?.tabs.map(({ name }) => name.zh);

    expect(['draft', 'announced', 'open', 'closed'].map(listTabs)).toEqual([
      undefined,
      ['各户', '纸质选票', '委托与帮扶'],
      ['各户', '投票情况', '纸质选票', '收票台', '委托与帮扶'],
      undefined,
    ]);
  });

  it('shows a hidden tab when a task links to it', () => {
    const view: Viewpoint = { ...CHAIR, lacksCommittee: true };
    const tasks = [createTask('finish_count', { screen: 'result', of_poll: true, poll: 'p1' })];

    expect(tabsOf(view)).not.toContain('/c/c1/p/p1/result');
    expect(tabsOf({ ...view, tasks })).toContain('/c/c1/p/p1/result');
  });

  it('keeps a committee’s tabs from the first day of a poll to the last', () => {
    for (const state of ['draft', 'closed', 'filed'] as const)
      expect(tabsOf({ ...CHAIR, poll: { id: 'p1', state, elects: true } }), state).toEqual(tabsOf(CHAIR));
  });

  it('counts the tasks of all polls in each badge, and links to the poll that has them', () => {
    const tasks = [
      createTask('claims', { screen: 'claims', count: 5 }),
      createTask('objections', { screen: 'objections', of_poll: true, poll: 'p1' }),
      createTask('post_notice', { screen: 'notices/n1', of_poll: true, poll: 'p2' }),
      createTask('name_trustees', { screen: 'opening', of_poll: true, poll: 'p2' }),
      createTask('post_accounts', { screen: 'board/new?kind=accounts' }),
    ];
    const menu = buildMenu({ ...CHAIR, tasks }).filter((entry) => entry.tasks > 0);
    expect(
      menu.map((entry) => [entry.name.zh, entry.tasks, entry.tabs.reduce((sum, tab) => sum + tab.tasks, 0), entry.to]),
    ).toEqual([
      ['业主名册', 1, 1, '/c/c1/roll'],
      ['公告与异议', 2, 1, '/c/c1/p/p1/notices'],
      ['投票', 1, 0, '/c/c1/p/p2/opening'],
      ['小区事务', 1, 1, '/c/c1/lists'],
    ]);
    const inPoll = buildMenu({ ...CHAIR, tasks, screen: SCREENS.find(({ path }) => path === 'notices') }).filter(
      (entry) => entry.tasks > 0,
    );
    expect(inPoll.map((entry) => `${entry.name.zh} ${entry.tasks}`)).toEqual([
      '业主名册 1',
      '公告与异议 1',
      '小区事务 1',
    ]);
  });
});
