/** Tests a community's status and link in the subdistrict office's overview. */
import { expect, it } from 'vitest';
import { describeStatus, findHiddenBlocker, type CommunityRow } from '../src/desk/street/status.ts';
import { createTask } from './community-task.ts';

const POLL = {
  id: 'new',
  title: '选聘物业',
  state: 'open',
  stage: 3,
  stages: 7,
  entitled: { people: 9, area: 900 },
} as const;
const ROW: CommunityRow = {
  community: 'c1',
  name: '湖光小区',
  street: '湖滨街道',
  owners: 9,
  has_chair: true,
  chair_invited: false,
  has_petition: false,
  poll: POLL,
  other_polls: [{ id: 'old', title: '修改规约', state: 'final', stage: 8, stages: 9 }],
  polls: 2,
  objections: 0,
  overdue: [],
  tasks: [],
};
const describeRow = (changes: Partial<CommunityRow>) => describeStatus({ ...ROW, ...changes });

it('links to the poll that needs attention, even if the row shows another', () => {
  const inOldPoll = { mine: false, of_poll: true, poll: 'old' };
  const objections = createTask('objections', { ...inOldPoll, screen: 'objections' });
  const filing = createTask('file_result', {
    ...inOldPoll,
    screen: 'filing',
    urgency: 'overdue',
    when: { zh: '已逾期 3 天', en: '3 days overdue' },
  });
  const late = describeRow({ tasks: [createTask('term_proposals'), filing, objections] });
  expect([late.tag.zh, late.line?.to]).toEqual(['已逾期 3 天', '/c/c1/p/old/filing']);
  expect(describeRow({ tasks: [objections] })).toMatchObject({ tone: 'warn', line: { to: '/c/c1/p/old/objections' } });
});

it('names what holds up a vote beside the overdue task of the office itself', () => {
  const blocker = createTask('lock_opening', { mine: false, urgency: 'blocking' });
  const own = createTask('answer_petition', { mine: true, urgency: 'overdue' });
  const findKind = (row: CommunityRow) => findHiddenBlocker(row, describeStatus(row))?.task.kind;

  expect(findKind({ ...ROW, tasks: [blocker, own] })).toBe('lock_opening');
  expect(findKind({ ...ROW, tasks: [blocker] })).toBeUndefined();
});

it('reports a quorum only when both the voter count and the floor area reach two thirds', () => {
  const tagOf = (people: number, area: number): string =>
    describeRow({ poll: { ...POLL, took_part: { people, area } } }).tag.zh;
  expect([tagOf(6, 600), tagOf(6, 599), tagOf(5, 600)]).toEqual(['已到三分之二', '正常', '正常']);
});

it('flags a committee with too few members, and links to the new election', () => {
  const tasks = ['file_change', 'elect_anew'].map((kind) => createTask(kind, { mine: false }));
  expect(describeRow({ tasks, committee_problem: 'too_few_members' })).toMatchObject({
    tone: 'warn',
    tag: { zh: '委员人数不足' },
    line: { task: { kind: 'elect_anew' } },
  });
});
