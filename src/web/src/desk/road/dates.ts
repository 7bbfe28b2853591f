/** The days of a poll: its legal periods, its voting and its deadlines, and what the service proposes for the rest. */
import type { Phase } from '../../api/enums.ts';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { dayNamed } from '../calendar.ts';
import { BEIJING, DAY } from '../local-time.ts';
import { hasLapsed } from './lapse.ts';

/** Days are counted from 1 January 1970, in Beijing. */
export const dayAt = (time: string | number): number =>
  Math.floor(((typeof time === 'number' ? time : Date.parse(time)) + BEIJING) / DAY);
/** Of a local day, `2026-06-20`. */
export const dayFrom = (date: string): number => Date.parse(`${date}T00:00:00Z`) / DAY;
/** The day that ends with a deadline, or in which it lies. */
export const lastDayBefore = (end: string): number => dayAt(Date.parse(end) - 1);
export const dayOfMonth = (day: number): number => new Date(day * DAY).getUTCDate();
/** Monday is 0. */
export const weekdayOf = (day: number): number => (day + 3) % 7;
export const nameDay = (day: number): Said => dayNamed(new Date(day * DAY).toISOString().slice(0, 10));

/** The service writes days as `2026-06-20`; a screen has one way to write them. */
export function withShortDays({ zh, en }: Said): Said {
  const DATE = /\d{4}-\d\d-\d\d/g;
  return said(
    zh.replace(DATE, (date) => nameDay(dayFrom(date)).zh),
    en.replace(DATE, (date) => nameDay(dayFrom(date)).en),
  );
}

/** The end of the voting, also after an extension. */
export const closeOf = ({ periods, meeting }: Schema<'Poll'>): string | undefined =>
  periods.find(({ period }) => period === 'vote_window')?.ends ?? meeting?.closes;

export interface Span {
  /** `expected` is a period whose notice does not hang yet. */
  readonly kind: 'voting' | 'posted' | 'expected';
  readonly first: number;
  readonly last: number;
}

export interface Milestone {
  readonly day: number;
  readonly name: Said;
  /** Fits into a calendar's cell. */
  readonly brief: Said;
  /** Missing for a day that is fixed. */
  readonly plan?: 'proposed' | 'provisional' | undefined;
}

export interface Dates {
  readonly spans: readonly Span[];
  /** By day. */
  readonly milestones: readonly Milestone[];
}

const POSTED: Readonly<Record<string, readonly [begins: Said, ends: Said]>> = {
  roll: [said('名册公示', 'Roll published'), said('名册公示期满', 'Roll display period ends')],
  candidates: [said('候选人公示', 'Candidates published'), said('候选人公示期满', 'Candidate display period ends')],
  notice: [said('会议公告', 'Meeting announced'), said('会议公告期满', 'Meeting notice period ends')],
  result_comment: [said('结果公示', 'Result published'), said('结果公示期满', 'Last day to object to the result')],
};
const PERIOD_OF: Partial<Record<Phase, string>> = {
  roll_published: 'roll',
  candidates_published: 'candidates',
  announced: 'notice',
  open: 'vote_window',
  published: 'result_comment',
};

/** When the period of a stage began. That is later than the step if its notice was hung later. */
export const findPeriodStart = ({ periods }: Schema<'Poll'>, state: Phase): string | undefined =>
  periods.find(({ period }) => period === PERIOD_OF[state])?.began;

const NOTICE_OF: Readonly<Record<string, string>> = {
  roll: 'roll',
  candidates: 'candidates',
  notice: 'meeting',
  result_comment: 'result',
};
const FILE = said('备案期限', 'file');
const HANG = said('贴好', 'post');
/** The kinds of tasks whose date the calendar does not have anyway, with what its cell says. */
const DEADLINES: Readonly<Record<string, Said>> = {
  write_notice: HANG,
  post_notice: HANG,
  post_result: said('公布期限', 'publish'),
  first_meeting: said('首次会议', 'meet'),
  file_result: FILE,
  report_decision: FILE,
  record_filing: FILE,
};

/** The last day for a poll's filing, once the service has a task for it. */
export const findFilingDay = (poll: string, tasks: readonly Schema<'EstateTask'>[]): string | undefined =>
  tasks.find((task) => task.poll === poll && DEADLINES[task.kind] === FILE)?.due;

type Names = readonly [name: Said, brief: Said];
/** What the first and the last day of each stage are called in a plan. */
const PLANNED: Readonly<Record<string, { from?: Names; until?: Names; span?: Span['kind'] }>> = {
  roll_published: { from: [said('公布业主名册', 'Publish the roll'), said('名册', 'roll')], span: 'expected' },
  nominating: {
    from: [said('开始审查报名', 'Reviews begin'), said('审查', 'review')],
    until: [said('报名截止', 'Nominations close'), said('报名止', 'ends')],
  },
  candidates_published: {
    from: [said('公布候选人', 'Publish the candidates'), said('候选人', 'list')],
    span: 'expected',
  },
  announced: { from: [said('发布会议公告', 'Announce the meeting'), said('公告', 'notice')] },
  open: {
    from: [said('投票开始', 'Voting begins'), said('投票', 'opens')],
    until: [said('投票截止', 'Voting ends'), said('截止', 'closes')],
    span: 'voting',
  },
  published: { from: [said('公布结果', 'Publish the result'), said('结果', 'result')], span: 'expected' },
  final: { from: [said('结果生效', 'The result is final'), said('生效', 'final')] },
  filed: { until: [said('最晚这天备案', 'Last day to file'), FILE] },
};

const FILE_BEFORE_FINAL: Names = [
  said('最晚这天备案，不用等结果生效', 'Last day to file, even if the result is not final'),
  FILE,
];

/** The days of a plan that the poll's own periods do not tell. Without a road, no stage is reached. */
export function listPlanned(plan: readonly Schema<'PlanStage'>[], road?: Schema<'PollRoad'>): Dates {
  const [spans, milestones]: [Span[], Milestone[]] = [[], []];
  const reachedWith: Partial<Record<Phase, Phase>> = { open: 'announced', filed: 'counted' };
  const isReached = (state: string): boolean =>
    road?.stops.some((stop) => stop.state === state && stop.reached_at !== undefined) ?? false;
  for (const { state, from, post_by: postBy, until, provisional } of plan) {
    const add = (date: string | undefined, names: Names | undefined, isFixed = false): void => {
      if (date && names)
        milestones.push({
          day: dayFrom(date),
          name: names[0],
          brief: names[1],
          plan: provisional ? 'provisional' : isFixed ? undefined : 'proposed',
        });
    };
    const names = PLANNED[state] ?? {};
    if (isReached(state)) {
      if (state === 'nominating') add(from, names.from, true);
      if (state === 'nominating') add(until, names.until, true);
    } else if (!isReached(reachedWith[state] ?? state)) {
      add(from, names.from);
      const isBeforeFinal =
        state === 'filed' && until !== undefined && plan.some((stage) => stage.state === 'final' && stage.from > until);
      add(until, isBeforeFinal ? FILE_BEFORE_FINAL : names.until);
      // The days for hanging a notice are no part of its period.
      if (names.span && until) spans.push({ kind: names.span, first: dayFrom(postBy ?? from), last: dayFrom(until) });
    }
  }

  // Nominations can close before their review begins.
  milestones.sort((one, other) => one.day - other.day);
  return { spans, milestones };
}

export function listDates(
  poll: Schema<'Poll'>,
  road: Schema<'PollRoad'>,
  tasks: readonly Schema<'EstateTask'>[],
  groupUntil?: string,
): Dates {
  if (hasLapsed(tasks, poll.id) || road.state === 'cancelled') return { spans: [], milestones: [] };
  const planned = listPlanned(
    road.plan.filter(({ state }) => !poll.decided_nothing || state !== 'final'),
    road,
  );
  const [spans, milestones]: [Span[], Milestone[]] = [[...planned.spans], []];
  const closes = closeOf(poll);
  if (poll.meeting && closes) {
    const [first, last] = [
      dayAt(poll.periods.find(({ period }) => period === 'vote_window')?.began ?? poll.meeting.opens),
      lastDayBefore(closes),
    ];
    if (!road.start_delayed) spans.push({ kind: 'voting', first, last });
    const [name, brief] =
      road.start_delayed && !road.expected_start
        ? [said('原定开始投票，开始时间待定', 'Planned start of voting (not confirmed)'), said('原定', 'was due')]
        : [said('投票开始', 'Voting begins'), said('投票', 'opens')];
    milestones.push(
      road.expected_start
        ? { day: dayFrom(road.expected_start), name, brief, plan: 'proposed' }
        : { day: first, name, brief },
    );
    milestones.push({ day: last, name: said('投票截止', 'Voting ends'), brief: said('截止', 'closes') });
  }
  for (const { period, began, last_day: lastDay } of poll.periods) {
    const [posted, last] = [POSTED[period], lastDay === undefined ? undefined : dayFrom(lastDay)];
    if (posted)
      milestones.push({
        day: dayAt(began),
        name: posted[0],
        brief: period === 'notice' ? said('公告', 'notice') : said('公示', 'posted'),
      });
    // The service counts from the publication until there are photos, but nobody should rely on that day.
    if (
      last === undefined ||
      road.warnings.some(({ code, notice }) => notice === NOTICE_OF[period] && code.startsWith('notice_'))
    )
      continue;
    if (posted) {
      spans.push({ kind: 'posted', first: dayAt(began), last });
      milestones.push({ day: last, name: posted[1], brief: said('期满', 'ends') });
    }
  }
  for (const { kind, poll: id, title, due } of tasks) {
    const brief = DEADLINES[kind];
    // Writing is only the first part of what has to be done by that day.
    const what =
      kind === 'write_notice' ? said(`${title.zh}，贴好并拍照`, `${title.en}; post it and take photos`) : title;
    if (brief && due && id === poll.id)
      milestones.push({ day: dayFrom(due), name: said(`最晚这天：${what.zh}`, `Last day: ${what.en}`), brief });
  }
  if (groupUntil && !poll.meeting && poll.convener === 'preparatory_group') {
    const name = said('筹备期限：投票最好在这天以前截止', 'Preparation deadline: aim to close voting by then');
    milestones.push({ day: dayFrom(groupUntil), name, brief: said('筹备期限', 'limit') });
  }
  // On one day, what is planned follows what is fixed: the result follows the end of the voting.
  return { spans, milestones: [...milestones, ...planned.milestones].sort((one, other) => one.day - other.day) };
}
