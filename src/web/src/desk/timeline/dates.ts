/** Builds a poll's calendar from its legal periods, voting dates, deadlines and planned stages. */
import type { Phase } from '../../api/enums.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { dayNamed } from '../calendar.ts';
import { BEIJING, DAY } from '../local-time.ts';
import { hasLapsed } from './lapse.ts';

/** Converts a time to a day number, counted from 1 January 1970 in Beijing time. */
export const dayAt = (time: string | number): number =>
  Math.floor(((typeof time === 'number' ? time : Date.parse(time)) + BEIJING) / DAY);
/** Converts a local date such as `2026-06-20` to a day number. */
export const dayFrom = (date: string): number => Date.parse(`${date}T00:00:00Z`) / DAY;
/** Returns the day of a deadline, treating midnight as the end of the previous day. */
export const lastDayBefore = (end: string): number => dayAt(Date.parse(end) - 1);
export const dayOfMonth = (day: number): number => new Date(day * DAY).getUTCDate();
/** Returns the day of the week, with Monday as 0. */
export const weekdayOf = (day: number): number => (day + 3) % 7;
export const nameDay = (day: number): Bilingual => dayNamed(new Date(day * DAY).toISOString().slice(0, 10));

/** Formats a day for a calendar's cell, as in `1 Jan`. */
export function nameDayBriefly(day: number): Bilingual {
  const date = new Date(day * DAY);
  const month = date.toLocaleDateString('en-US', { month: 'short', timeZone: 'UTC' });

  return bilingual(`${date.getUTCMonth() + 1}月${date.getUTCDate()}日`, `${date.getUTCDate()} ${month}`);
}

/** Rewrites the ISO dates in a message from the service in the web app's date format. */
export function withShortDays({ zh, en }: Bilingual): Bilingual {
  const DATE = /\d{4}-\d\d-\d\d/g;
  return bilingual(
    zh.replace(DATE, (date) => nameDay(dayFrom(date)).zh),
    en.replace(DATE, (date) => nameDay(dayFrom(date)).en),
  );
}

/** Returns when voting closes, including any extension. */
export const closeOf = ({ periods, meeting }: Schema<'Poll'>): string | undefined =>
  periods.find(({ period }) => period === 'vote_window')?.ends ?? meeting?.closes;

export interface Span {
  /** `expected` is a period whose notice has not been posted yet. */
  readonly kind: 'voting' | 'posted' | 'expected';
  readonly first: number;
  readonly last: number;
}

export interface Milestone {
  readonly day: number;
  readonly name: Bilingual;
  /** A label short enough for a calendar cell. */
  readonly brief: Bilingual;
  /** Omitted if the date is confirmed. */
  readonly plan?: 'proposed' | 'provisional' | undefined;
}

export interface Dates {
  readonly spans: readonly Span[];
  /** Sorted by day. */
  readonly milestones: readonly Milestone[];
}

const PERIOD_LABELS: Readonly<Record<string, readonly [begins: Bilingual, ends: Bilingual]>> = {
  roll: [bilingual('名册公示', 'Roll published'), bilingual('名册公示期满', 'Roll display period ends')],
  candidates: [
    bilingual('候选人公示', 'Candidates published'),
    bilingual('候选人公示期满', 'Candidate display period ends'),
  ],
  notice: [bilingual('会议公告', 'Meeting announced'), bilingual('会议公告期满', 'Meeting notice period ends')],
  result_comment: [
    bilingual('结果公示', 'Result published'),
    bilingual('结果公示期满', 'Last day to object to the result'),
  ],
};
const PERIOD_OF: Partial<Record<Phase, string>> = {
  roll_published: 'roll',
  candidates_published: 'candidates',
  announced: 'notice',
  open: 'vote_window',
  published: 'result_comment',
};

/** Returns when a stage's legal period began, which is after the stage itself if the notice was posted late. */
export const findPeriodStart = ({ periods }: Schema<'Poll'>, state: Phase): string | undefined =>
  periods.find(({ period }) => period === PERIOD_OF[state])?.began;

const NOTICE_OF: Readonly<Record<string, string>> = {
  roll: 'roll',
  candidates: 'candidates',
  notice: 'meeting',
  result_comment: 'result',
};
const FILE_LABEL = bilingual('备案期限', 'file');
const POST_LABEL = bilingual('贴好', 'post');
/** Calendar labels for the task deadlines that no other milestone covers. */
const DEADLINES: Readonly<Record<string, Bilingual>> = {
  write_notice: POST_LABEL,
  post_notice: POST_LABEL,
  post_result: bilingual('公布期限', 'publish'),
  first_meeting: bilingual('首次会议', 'meet'),
  file_result: FILE_LABEL,
  report_decision: FILE_LABEL,
  record_filing: FILE_LABEL,
};

/** The last day for a poll's filing, once the service has a task for it. */
export const findFilingDay = (poll: string, tasks: readonly Schema<'EstateTask'>[]): string | undefined =>
  tasks.find((task) => task.poll === poll && DEADLINES[task.kind] === FILE_LABEL)?.due;

interface MilestoneLabels {
  readonly name: Bilingual;
  readonly brief: Bilingual;
}

/** Labels for the first and last day of each planned stage. */
const STAGE_LABELS: Readonly<Record<string, { from?: MilestoneLabels; until?: MilestoneLabels; span?: Span['kind'] }>> =
  {
    roll_published: {
      from: { name: bilingual('公布业主名册', 'Publish the roll'), brief: bilingual('名册', 'roll') },
      span: 'expected',
    },
    nominating: {
      from: { name: bilingual('开始审查报名', 'Reviews begin'), brief: bilingual('审查', 'review') },
      until: { name: bilingual('报名截止', 'Nominations close'), brief: bilingual('报名止', 'ends') },
    },
    candidates_published: {
      from: { name: bilingual('公布候选人', 'Publish the candidates'), brief: bilingual('候选人', 'list') },
      span: 'expected',
    },
    announced: {
      from: { name: bilingual('发布会议公告', 'Announce the meeting'), brief: bilingual('公告', 'notice') },
    },
    open: {
      from: { name: bilingual('投票开始', 'Voting begins'), brief: bilingual('投票', 'opens') },
      until: { name: bilingual('投票截止', 'Voting ends'), brief: bilingual('截止', 'closes') },
      span: 'voting',
    },
    published: {
      from: { name: bilingual('公布结果', 'Publish the result'), brief: bilingual('结果', 'result') },
      span: 'expected',
    },
    final: { from: { name: bilingual('结果生效', 'The result is final'), brief: bilingual('生效', 'final') } },
    filed: { until: { name: bilingual('最晚这天备案', 'Last day to file'), brief: FILE_LABEL } },
  };

const FILE_BEFORE_FINAL: MilestoneLabels = {
  name: bilingual('最晚这天备案，不用等结果生效', 'Last day to file, even if the result is not final'),
  brief: FILE_LABEL,
};

/** Lists the planned dates that the poll's actual periods do not cover. Without `timeline`, all stages are upcoming. */
export function listPlanned(plan: readonly Schema<'PlanStage'>[], timeline?: Schema<'PollRoad'>): Dates {
  const spans: Span[] = [];
  const milestones: Milestone[] = [];
  const reachedWith: Partial<Record<Phase, Phase>> = { open: 'announced', filed: 'counted' };
  const isReached = (state: string): boolean =>
    timeline?.stops.some((stop) => stop.state === state && stop.reached_at !== undefined) ?? false;

  for (const { state, from, post_by: postBy, until, provisional } of plan) {
    const add = (date: string | undefined, names: MilestoneLabels | undefined, isFixed = false): void => {
      if (date && names)
        milestones.push({
          day: dayFrom(date),
          ...names,
          plan: provisional ? 'provisional' : isFixed ? undefined : 'proposed',
        });
    };

    const names = STAGE_LABELS[state] ?? {};
    if (isReached(state)) {
      if (state === 'nominating') {
        add(from, names.from, true);
        add(until, names.until, true);
      }
    } else if (!isReached(reachedWith[state] ?? state)) {
      add(from, names.from);
      const isBeforeFinal =
        state === 'filed' && until !== undefined && plan.some((stage) => stage.state === 'final' && stage.from > until);
      add(until, isBeforeFinal ? FILE_BEFORE_FINAL : names.until);
      // The days allowed for posting a notice do not count towards its period.
      if (names.span && until) spans.push({ kind: names.span, first: dayFrom(postBy ?? from), last: dayFrom(until) });
    }
  }

  // Nominations can close before their review begins.
  milestones.sort((one, other) => one.day - other.day);
  return { spans, milestones };
}

export function listDates(
  poll: Schema<'Poll'>,
  timeline: Schema<'PollRoad'>,
  tasks: readonly Schema<'EstateTask'>[],
  groupUntil?: string,
): Dates {
  if (hasLapsed(tasks, poll.id) || timeline.state === 'cancelled') return { spans: [], milestones: [] };

  const planned = listPlanned(
    timeline.plan.filter(({ state }) => !poll.decided_nothing || state !== 'final'),
    timeline,
  );
  const spans: Span[] = [...planned.spans];
  const milestones: Milestone[] = [];

  const closes = closeOf(poll);
  if (poll.meeting && closes) {
    const first = dayAt(poll.periods.find(({ period }) => period === 'vote_window')?.began ?? poll.meeting.opens);
    const last = lastDayBefore(closes);
    if (!timeline.start_delayed) spans.push({ kind: 'voting', first, last });

    const isUnconfirmed = timeline.start_delayed && !timeline.expected_start;
    const name = isUnconfirmed
      ? bilingual('原定开始投票，开始时间待定', 'Planned start of voting (not confirmed)')
      : bilingual('投票开始', 'Voting begins');
    const brief = isUnconfirmed ? bilingual('原定', 'was due') : bilingual('投票', 'opens');
    milestones.push(
      timeline.expected_start
        ? { day: dayFrom(timeline.expected_start), name, brief, plan: 'proposed' }
        : { day: first, name, brief },
    );
    milestones.push({ day: last, name: bilingual('投票截止', 'Voting ends'), brief: bilingual('截止', 'closes') });
  }

  for (const { period, began, last_day: lastDay } of poll.periods) {
    const posted = PERIOD_LABELS[period];
    const last = lastDay === undefined ? undefined : dayFrom(lastDay);
    if (posted)
      milestones.push({
        day: dayAt(began),
        name: posted[0],
        brief: period === 'notice' ? bilingual('公告', 'notice') : bilingual('公示', 'posted'),
      });

    // Skip the end date until photos of the notice are uploaded, because it may still change.
    if (
      last === undefined ||
      timeline.warnings.some(({ code, notice }) => notice === NOTICE_OF[period] && code.startsWith('notice_'))
    )
      continue;
    if (posted) {
      spans.push({ kind: 'posted', first: dayAt(began), last });
      milestones.push({ day: last, name: posted[1], brief: bilingual('期满', 'ends') });
    }
  }

  for (const { kind, poll: id, title, due } of tasks) {
    const brief = DEADLINES[kind];
    // The deadline covers posting the notice as well as writing it.
    const action =
      kind === 'write_notice' ? bilingual(`${title.zh}，贴好并拍照`, `${title.en}; post it and take photos`) : title;
    if (brief && due && id === poll.id)
      milestones.push({
        day: dayFrom(due),
        name: bilingual(`最晚这天：${action.zh}`, `Last day: ${action.en}`),
        brief,
      });
  }

  if (groupUntil && !poll.meeting && poll.convener === 'preparatory_group') {
    const name = bilingual('筹备期限：投票最好在这天以前截止', 'Preparation deadline: aim to close voting by then');
    milestones.push({ day: dayFrom(groupUntil), name, brief: bilingual('筹备期限', 'limit') });
  }

  // Within a day, confirmed events come before planned ones, so that voting ends before the result is published.
  return { spans, milestones: [...milestones, ...planned.milestones].sort((one, other) => one.day - other.day) };
}
