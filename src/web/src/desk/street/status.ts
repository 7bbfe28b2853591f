/** Derives a community's status in the overview from its tasks. */
import { Check, CircleAlert, Clock, type IconNode } from 'lucide';
import { NEVER_BEGAN } from '../../base/lapse.ts';
import type { RowOf } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { twoThirds } from '../../public/turnout/quorum.ts';
import { toTaskLine, type TaskLine } from '../today/task-line.ts';

export type CommunityRow = RowOf<'/api/v1/offices/{office}/overview'>;

export interface Status {
  readonly tone: 'bad' | 'warn' | 'good';
  readonly icon: IconNode;
  readonly tag: Bilingual;
  /** The task that determines the status, or the first task if the community is on track. */
  readonly line: TaskLine | undefined;
}

function hasQuorum({ took_part: part, entitled }: NonNullable<CommunityRow['poll']>): boolean {
  return (
    part !== undefined &&
    entitled !== undefined &&
    part.people >= twoThirds(entitled.people) &&
    part.area >= twoThirds(entitled.area)
  );
}

/** Task kinds that flag a community as needing attention even when nothing is overdue. */
const ATTENTION_LABELS: Readonly<Record<string, Bilingual>> = {
  chair_missing: bilingual('已邀请负责人，还没加入', 'chair invited, not joined'),
  objections: bilingual('有异议待答复', 'objections pending'),
  roll_missing: bilingual('还没有名册', 'no roll yet'),
};

const COMMITTEE_LABELS: Readonly<Record<NonNullable<CommunityRow['committee_problem']>, Bilingual>> = {
  out_of_office: bilingual('业委会已不在任', 'committee out of office'),
  too_few_members: bilingual('委员人数不足', 'too few committee members'),
};
const ELECTION_TASKS: readonly string[] = ['elect_anew', 'elect_again', 'fill_seat', 'begin_renewal'];

/** The task that holds up a vote, if the status shows another one. */
export function findHiddenBlocker({ community, tasks }: CommunityRow, { line }: Status): TaskLine | undefined {
  const blocker = tasks.find(({ urgency }) => urgency === 'blocking');
  return blocker && line?.task.urgency !== 'blocking' ? toTaskLine(blocker, community) : undefined;
}

export function describeStatus(row: CommunityRow): Status {
  const { community, tasks, poll, chair_invited: isChairInvited, committee_problem: committeeProblem } = row;
  const lines = tasks.map((task) => toTaskLine(task, community));
  const urgent = lines.filter(({ tone }) => tone === 'bad');
  // As on the Today screen, the office's own tasks take priority.
  const late = urgent.find(({ task }) => task.mine) ?? urgent[0];
  if (late)
    return { tone: 'bad', icon: CircleAlert, tag: late.task.when ?? bilingual('已逾期', 'overdue'), line: late };

  const lapsed = lines.find(({ task }) => task.kind === 'cancel_lapsed');
  if (lapsed) return { tone: 'bad', icon: CircleAlert, tag: NEVER_BEGAN, line: lapsed };

  const ownTask = lines.find(({ task }) => task.mine && !(task.kind === 'chair_missing' && isChairInvited));
  if (ownTask) return { tone: 'warn', icon: Clock, tag: bilingual('等您办理', 'waiting for you'), line: ownTask };

  if (committeeProblem) {
    const line = lines.find(({ task }) => ELECTION_TASKS.includes(task.kind)) ?? lines[0];
    return { tone: 'warn', icon: CircleAlert, tag: COMMITTEE_LABELS[committeeProblem], line };
  }

  for (const line of lines) {
    const tag = ATTENTION_LABELS[line.task.kind];
    if (tag) return { tone: 'warn', icon: Clock, tag, line };
  }

  const isQuorate = poll?.state === 'open' && hasQuorum(poll);
  return {
    tone: 'good',
    icon: Check,
    tag: isQuorate ? bilingual('已到三分之二', 'two thirds reached') : bilingual('正常', 'on track'),
    line: lines[0],
  };
}
