/** Tests the tasks, schedule and charts on the staff console's home screen. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { buildingOf } from '../src/base/candidate.ts';
import type { Schema } from '../src/base/query.ts';
import { service } from '../src/base/service.ts';
import { day } from '../src/desk/calendar.ts';
import { writePollPost } from '../src/desk/timeline/post.ts';
import { findFilingDay, findPeriodStart, listDates, listPlanned, nameDay } from '../src/desk/timeline/dates.ts';
import { findNextStep } from '../src/desk/timeline/next-step.ts';
import type { Progress } from '../src/desk/timeline/progress.ts';
import { findRemovedBlocker } from '../src/desk/timeline/remedies.ts';
import { isTermTask, type Term } from '../src/desk/term/term.ts';
import { toTaskLine } from '../src/desk/today/task-line.ts';
import { forecastTotals, listDays } from '../src/desk/voting/days.ts';
import { listLevels } from '../src/desk/voting/heat.ts';
import { nameBuilding, nameStair } from '../src/desk/words.ts';
import { createTask } from './community-task.ts';

const NOW = Date.parse('2027-01-12T02:00:00Z');
beforeEach(() => void (service.clock = new Date(NOW).toISOString()));
afterEach(() => void (service.clock = ''));
const words = (zh: string) => ({ zh, en: 'words' });
const createProgress = (timeline: Partial<Schema<'PollRoad'>>, periods: object[] = []): Progress =>
  ({
    timeline: { plan: [], warnings: [], ...timeline },
    poll: { id: 'p', community: 'c', periods },
    version: '',
  }) as Progress;

const withoutTask = (progress: Progress, role: 'chair' | 'member' | 'teller' | 'canvasser' = 'chair') =>
  findNextStep(progress, [role], undefined, []);
const DRAFT = createProgress({ state: 'draft', next: { action: 'publish_roll', ready: true, blockers: [] } });

describe('the next step', () => {
  it('has a button that does not contradict its heading', () => {
    const labelOf = (action: Schema<'NextStep'>['action'], blocker: object): unknown => {
      const blockers = [{ code: 'period_runs', can_be_set_aside: true, words: words('还差'), ...blocker }];
      const { heading, lines, stepName } = withoutTask(
        createProgress({ state: 'counted', next: { action, ready: false, blockers } }),
      );
      return [heading.zh, lines[1]?.zh, stepName?.zh];
    };
    expect(labelOf('make_final', { until: '2027-01-18T16:00:00Z' })).toEqual([
      '等公示期满，结果就生效',
      '要提前，须写明原因，原因会公开。',
      '提前让结果生效',
    ]);
    expect(labelOf('publish_result', { code: 'objections_unanswered' })).toEqual([
      '先答复异议',
      '也可以不等，但要写明原因，原因会公开。',
      '仍要公布结果',
    ]);
  });

  it('is the first task, and includes the poll’s step only if the service lists it', () => {
    const notice = createTask('write_notice', { poll: 'p' });
    const step = createTask('publish_roll', { poll: 'p', step: 'publish_roll' });
    expect(findNextStep(DRAFT, ['chair'], notice, [notice])).toMatchObject({
      heading: notice.title,
      step: 'aside',
      stepName: { zh: '仍要公布业主名册' },
    });
    expect(findNextStep(DRAFT, ['chair'], step, [step]).step).toBe('main');
    // The step has its own row then, and is not offered twice.
    expect(findNextStep(DRAFT, ['chair'], notice, [notice, step]).step).toBeUndefined();
  });

  it('tells users without permission to wait, and says who must act', () => {
    const step = createTask('publish_roll', { poll: 'p', step: 'publish_roll', mine: false });
    const next = findNextStep(DRAFT, ['member'], undefined, [step]);
    expect([next.isWait, next.step, next.lines.map(({ zh }) => zh)]).toEqual([
      true,
      undefined,
      ['提示。', '由组长办。'],
    ]);
    expect(withoutTask(DRAFT, 'teller')).toMatchObject({ isWait: true, step: undefined });
  });

  it('waits for the deadline that owners were given', () => {
    const warnings: Schema<'StepWarning'>[] = [
      { code: 'nomination_runs', step: 'publish_candidates', overdue: false, words: words('报名还没有截止') },
    ];
    const progress = createProgress({
      state: 'nominating',
      warnings,
      next: { action: 'publish_candidates', ready: true, blockers: [] },
    });
    expect(withoutTask(progress)).toMatchObject({ heading: { zh: '等报名截止，再公布候选人' }, isWait: true });
  });

  it('sends a canvasser door to door, and mentions area when only the area quorum is unmet', () => {
    const voting = {
      entitled: { people: 9, area: 90_000 },
      needed: { people: 6, area: 60_000 },
      took_part: { people: 7, area: 50_000 },
    };
    const { heading, links } = withoutTask(createProgress({ state: 'open', voting }), 'canvasser');
    expect([heading.zh, links[0]]).toMatchObject(['还差 100.00 ㎡，请上门提醒', { href: '/doors' }]);
  });

  it('mentions paper ballots and seals in the last days of voting', () => {
    const linesWith = (daysLeft: number): string => {
      const task = createTask('remind_voters', { poll: 'p', days_left: daysLeft });
      return findNextStep(createProgress({ state: 'open' }), ['chair'], task, [task])
        .lines.map(({ zh }) => zh)
        .join('');
    };
    expect(linesWith(0)).toMatch(/纸质选票.*封条/);
    expect(linesWith(8)).toBe('提示。');
  });
});

it('a task links to its screen and is coloured by urgency', () => {
  const tasks = [
    createTask('name_trustees', { screen: 'opening', of_poll: true, poll: 'p', urgency: 'blocking', days_left: 2 }),
    createTask('make_keys', { screen: 'opening', of_poll: true, poll: 'p', urgency: 'blocking', days_left: -1 }),
    createTask('check_roll', { screen: 'roll/import', poll: 'p', urgency: 'overdue' }),
    createTask('fill_seat', { key: 'fill_seat:e1', screen: 'term' }),
  ];
  expect(tasks.map((task) => toTaskLine(task, 'c')).map(({ to, tone }) => [to, tone])).toEqual([
    ['/c/c/p/p/opening', 'warn'],
    ['/c/c/p/p/opening', 'bad'],
    ['/c/c/roll/import', 'bad'],
    ['/c/c/term?task=fill_seat%3Ae1', undefined],
  ]);
});

it('the calendar takes the filing deadline from its task, and omits it if there is no task', () => {
  const { poll, timeline } = createProgress({ state: 'final', stops: [] }, [
    { period: 'filing', began: '2027-01-10T02:00:00Z', last_day: '2027-02-09' },
  ]);
  const tasks = [
    createTask('report_decision', { poll: 'p', due: '2027-01-25' }),
    createTask('file_result', { poll: 'other', due: '2027-02-01' }),
  ];
  const daysWith = (own: typeof tasks): string[] =>
    listDates({ ...poll, state: 'final' }, timeline, own).map((one) => nameDay(one.day).zh);
  expect([daysWith(tasks), daysWith([]), findFilingDay('p', tasks)]).toEqual([['1月25日'], [], '2027-01-25']);
});

it('the task to publish the result links to its confirmation', () => {
  const task = createTask('post_result', { poll: 'p', of_poll: true, screen: '', step: 'publish_result' });
  expect(toTaskLine(task, 'c').to).toMatch(/\/p\/p\/?\?confirm=publish_result$/);
});

it('an unnamed single building gets a label, and its candidates show no building', () => {
  expect([
    nameBuilding('').zh,
    nameStair({ building: '', stair: '' }).zh,
    nameStair({ building: '', stair: '2' }).en,
  ]).toEqual(['整栋楼', '整栋楼', 'Stairwell 2']);
  expect(['本小区', '101室', '3栋'].map((building) => buildingOf({ building }))).toEqual(['', '101室', '3栋']);
});

it('a notice task replaces a blocker only if the step is waiting for that notice', () => {
  const find = (kind: string, subject: string) => findRemovedBlocker(createTask(kind, { subject }), 'announced');
  expect([find('write_notice', 'meeting'), find('post_notice', 'meeting')]).toEqual([
    'notice_not_posted',
    'notice_not_posted',
  ]);
  expect([find('post_notice', 'roll'), find('lock_voters', '')]).toEqual([undefined, 'voters_not_frozen']);
});

it('a poll that never opened has no message for the owners’ group chat', () => {
  const postWith = (poll: string) =>
    writePollPost(createProgress({ state: 'announced' }), { tasks: [createTask('cancel_lapsed', { poll })] });
  expect([postWith('another')?.lines.length, postWith('p')]).toEqual([1, undefined]);
});

it('does not offer to file the result or label it final when a poll reached no decision', () => {
  const progress = createProgress({
    state: 'final',
    can_repeat: true,
    next: { action: 'file', ready: true, blockers: [] },
  });
  const undecided = { ...progress, poll: { ...progress.poll, decided_nothing: true } };
  expect(withoutTask(progress)).toMatchObject({ heading: { zh: '结果已经生效' }, step: 'aside' });
  const filing = createTask('file_result', { poll: 'p' });
  expect(findNextStep(progress, ['chair'], filing, [filing]).step).toBeUndefined();
  const { heading, lines, step } = withoutTask(undecided);
  expect([heading.zh, lines.length, step]).toEqual(['这次表决没有形成决定', 2, undefined]);
  expect(writePollPost(undecided)?.lines.join()).toContain('没有形成决定');
});

it('the committee screen lists the tasks of its elections, including a failed one', () => {
  const term = { outlook: { polls: [{ id: 'by-election' }] } } as Term;
  const tasks = [
    createTask('publish_roll', { poll: 'by-election' }),
    createTask('announce', { poll: 'company' }),
    createTask('elect_again', { poll: 'failed' }),
    createTask('invite_members', { area: 'term' }),
    createTask('fill_seat', { area: 'term' }),
  ];
  expect(tasks.filter((task) => isTermTask(task, term)).map(({ kind }) => kind)).toEqual([
    'publish_roll',
    'elect_again',
    'fill_seat',
  ]);
});

it('a period is dated from its posting, and a poll that never opened has no dates', () => {
  const { poll, timeline } = createProgress({ state: 'announced', stops: [] }, [
    { period: 'notice', began: '2027-01-10T02:00:00Z', last_day: '2027-01-25' },
  ]);
  expect([findPeriodStart(poll, 'announced'), findPeriodStart(poll, 'nominating')]).toEqual([
    '2027-01-10T02:00:00Z',
    undefined,
  ]);
  const countDays = (kind: string): number => listDates(poll, timeline, [createTask(kind, { poll: 'p' })]).length;
  expect([countDays('name_trustees'), countDays('cancel_lapsed')]).toEqual([2, 0]);
  expect(listDates(poll, { ...timeline, state: 'cancelled' }, [])).toEqual([]);
});

it('the result is listed after the close of voting on the same day, and a delayed start is only an estimate', () => {
  const plan: Schema<'PlanStage'>[] = [{ state: 'published', from: '2027-02-14', provisional: false }];
  const progress = createProgress({ state: 'announced', stops: [], plan });
  const meeting = { announced_at: '', package: '', opens: '2027-01-30T01:00:00Z', closes: '2027-02-14T09:00:00Z' };
  const poll = { ...progress.poll, meeting };
  const delayed = { ...progress.timeline, start_delayed: true };
  const milestones = listDates(poll, progress.timeline, []);
  expect(milestones.map(({ name }) => name.zh)).toEqual(['投票开始', '投票截止', '公布结果']);
  expect(listDates(poll, delayed, [])[0]?.name.zh).toBe('原定开始投票，开始时间待定');
  expect(writePollPost({ ...progress, poll, timeline: delayed })?.lines.join()).toContain('开始时间待定');
  const expected = { ...delayed, expected_start: '2027-02-03' };
  expect(writePollPost({ ...progress, poll, timeline: expected })?.lines.join()).toContain('预计推迟到2月3日');
  const [start] = listDates(poll, expected, []);
  expect([nameDay(start!.day).zh, start?.plan]).toEqual(['2月3日', 'proposed']);
});

it('a plan is in date order when nominations close before the review begins', () => {
  const plan: Schema<'PlanStage'>[] = [
    { state: 'nominating', from: '2027-01-05', reviews_from: '2027-01-12', until: '2027-01-11', provisional: false },
  ];
  expect(listPlanned(plan).map(({ name }) => name.zh)).toEqual(['报名截止', '开始审查报名']);
});

it('dates are provisional in a year whose holidays have not been entered', () => {
  const plan: Schema<'PlanStage'>[] = [
    { state: 'announced', from: '2027-12-20', provisional: false },
    { state: 'final', from: '2028-02-01', provisional: true },
  ];
  expect(listPlanned(plan).map((one) => one.plan)).toEqual(['proposed', 'provisional']);
});

it('the map’s colour ranges have no gaps or overlaps, for small stairwells and towers', () => {
  const ranges = (greatest: number): string =>
    listLevels(greatest)
      .map(({ least, most }) => `${least}-${most}`)
      .join(' ');
  expect([0, 1, 10, 200].map(ranges)).toEqual(['0-0', '0-0 1-1', '0-3 4-5 6-7 8-10', '0-60 61-100 101-140 141-200']);
});

it('the chart shows each day’s new votes and the remaining days', () => {
  const days = [5, 8].map((people, index) => ({ day: `1970-01-0${index + 1}`, took_part: { people, area: 0 } }));
  expect(listDays(days, 2)).toEqual([{ day: 0, total: 5, added: 5 }, { day: 1, total: 8, added: 3 }, { day: 2 }]);
});

it('the forecast uses the last three full days, never the first, and is capped at the eligible total', () => {
  const forecast = (totals: number[], entitled: number): number[] =>
    forecastTotals([...totals.map((total, index) => ({ day: index, total })), { day: 8 }, { day: 9 }], entitled);
  expect(forecast([100, 110, 116, 120, 121], 500)).toEqual([127, 134]);
  expect(forecast([100, 110, 116, 120, 121], 130)).toEqual([127, 130]);
  expect(forecast([100, 110, 116, 120], 500)).toEqual([]);
});

it('a date includes the year only if it is not the current year in Beijing', () => {
  expect(['2026-12-31T15:59:00Z', '2026-12-31T16:00:00Z'].map((time) => day(time).zh)).toEqual([
    '2026年12月31日',
    '1月1日',
  ]);
});

it('the timeline takes the first day of voting from its period, as the calendar does', () => {
  const began = '2027-02-20T01:00:00Z';
  expect(findPeriodStart(createProgress({ state: 'open' }, [{ period: 'vote_window', began }]).poll, 'open')).toBe(
    began,
  );
});
