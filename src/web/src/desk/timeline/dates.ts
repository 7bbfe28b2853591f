/** Builds a poll's schedule from its legal periods, voting dates, deadlines and planned stages. */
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

export interface Milestone {
  readonly day: number;
  readonly name: Bilingual;
  /** Omitted if the date is confirmed. */
  readonly plan?: 'proposed' | 'provisional' | undefined;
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
const FILING_TASKS = ['file_result', 'report_decision', 'record_filing'];
/** The tasks whose deadlines no other milestone covers. */
const DEADLINE_TASKS = ['write_notice', 'post_notice', 'post_result', 'first_meeting', ...FILING_TASKS];

/** The last day for a poll's filing, once the service has a task for it. */
export const findFilingDay = (poll: string, tasks: readonly Schema<'EstateTask'>[]): string | undefined =>
  tasks.find((task) => task.poll === poll && FILING_TASKS.includes(task.kind))?.due;

/** Labels for the first and last day of each planned stage. */
const STAGE_LABELS: Readonly<Record<string, { from?: Bilingual; until?: Bilingual }>> = {
  roll_published: { from: bilingual('公布业主名册', 'Publish the roll') },
  nominating: { from: bilingual('开始审查报名', 'Reviews begin'), until: bilingual('报名截止', 'Nominations close') },
  candidates_published: { from: bilingual('公布候选人', 'Publish the candidates') },
  announced: { from: bilingual('发布会议公告', 'Announce the meeting') },
  open: { from: bilingual('投票开始', 'Voting begins'), until: bilingual('投票截止', 'Voting ends') },
  published: { from: bilingual('公布结果', 'Publish the result') },
  final: { from: bilingual('结果生效', 'The result is final') },
  filed: { until: bilingual('最晚这天备案', 'Last day to file') },
};

const FILE_BEFORE_FINAL = bilingual(
  '最晚这天备案，不用等结果生效',
  'Last day to file, even if the result is not final',
);

/** Lists the planned dates that the poll's actual periods do not cover. Without `timeline`, all stages are upcoming. */
export function listPlanned(plan: readonly Schema<'PlanStage'>[], timeline?: Schema<'PollRoad'>): Milestone[] {
  const milestones: Milestone[] = [];
  const reachedWith: Partial<Record<Phase, Phase>> = { open: 'announced', filed: 'counted' };
  const isReached = (state: string): boolean =>
    timeline?.stops.some((stop) => stop.state === state && stop.reached_at !== undefined) ?? false;

  for (const { state, from: firstDay, reviews_from, until, provisional } of plan) {
    const from = reviews_from ?? firstDay;
    const add = (date: string | undefined, name: Bilingual | undefined, isFixed = false): void => {
      if (date && name)
        milestones.push({
          day: dayFrom(date),
          name,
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
    }
  }

  // Nominations can close before their review begins.
  return milestones.sort((one, other) => one.day - other.day);
}

export function listDates(
  poll: Schema<'Poll'>,
  timeline: Schema<'PollRoad'>,
  tasks: readonly Schema<'EstateTask'>[],
  groupUntil?: string,
): Milestone[] {
  if (hasLapsed(tasks, poll.id) || timeline.state === 'cancelled') return [];

  const planned = listPlanned(
    timeline.plan.filter(({ state }) => !poll.decided_nothing || state !== 'final'),
    timeline,
  );
  const milestones: Milestone[] = [];

  const closes = closeOf(poll);
  if (poll.meeting && closes) {
    const first = dayAt(poll.periods.find(({ period }) => period === 'vote_window')?.began ?? poll.meeting.opens);
    const last = lastDayBefore(closes);

    const isUnconfirmed = timeline.start_delayed && !timeline.expected_start;
    const name = isUnconfirmed
      ? bilingual('原定开始投票，开始时间待定', 'Planned start of voting (not confirmed)')
      : bilingual('投票开始', 'Voting begins');
    milestones.push(
      timeline.expected_start
        ? { day: dayFrom(timeline.expected_start), name, plan: 'proposed' }
        : { day: first, name },
    );
    milestones.push({ day: last, name: bilingual('投票截止', 'Voting ends') });
  }

  for (const { period, began, last_day: lastDay } of poll.periods) {
    const posted = PERIOD_LABELS[period];
    const last = lastDay === undefined ? undefined : dayFrom(lastDay);
    if (posted) milestones.push({ day: dayAt(began), name: posted[0] });

    // Skip the end date until photos of the notice are uploaded, because it may still change.
    if (
      last === undefined ||
      timeline.warnings.some(({ code, notice }) => notice === NOTICE_OF[period] && code.startsWith('notice_'))
    )
      continue;
    if (posted) milestones.push({ day: last, name: posted[1] });
  }

  for (const { kind, poll: id, title, due } of tasks) {
    // The deadline covers posting the notice as well as writing it.
    const action =
      kind === 'write_notice' ? bilingual(`${title.zh}，贴好并拍照`, `${title.en}; post it and take photos`) : title;
    if (DEADLINE_TASKS.includes(kind) && due && id === poll.id)
      milestones.push({
        day: dayFrom(due),
        name: bilingual(`最晚这天：${action.zh}`, `Last day: ${action.en}`),
      });
  }

  if (groupUntil && !poll.meeting && poll.convener === 'preparatory_group') {
    const name = bilingual('筹备期限：投票最好在这天以前截止', 'Preparation deadline: aim to close voting by then');
    milestones.push({ day: dayFrom(groupUntil), name });
  }

  // Within a day, confirmed events come before planned ones, so that voting ends before the result is published.
  return [...milestones, ...planned].sort((one, other) => one.day - other.day);
}
