/** Types and labels for issues, shared by the community page and the staff console. */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { withRelay } from '../../base/relay.ts';
import { W } from '../../public/objections/words.ts';
import { PARTIES, RUNNING_LINK_LABELS, T } from './words.ts';

export type Issue = Schema<'PublicIssue'>;
export type Party = NonNullable<Issue['party']>;
export type PersonalDetail = Schema<'IssueDetails'>['shares'][number];

export const formatIssueNumber = (number: number): Said => said(`第 ${number} 号`, `No. ${number}`);

export const formatReplyAuthor = ({ party, relayed_by: by }: Schema<'IssueReply'>): Said =>
  withRelay(PARTIES[party], by);

/**
 * Returns the label and colour for an issue's state. An objection to a consultation stays unresolved until it is
 * closed, even if it has a reply.
 */
export function describeState({
  state,
  list,
  overdue,
  past_first_due: isPastFirstDue,
  links,
  withdrawn_at: withdrawnAt,
}: Issue): {
  readonly name: Said;
  readonly tone: 'good' | 'warn' | 'bad' | '';
} {
  if (withdrawnAt) return { name: W.withdrawn, tone: '' };
  if (state === 'closed') return { name: list ? T.answered : T.closed, tone: 'good' };
  if (overdue) return { name: T.overdue, tone: 'bad' };
  if (isPastFirstDue) return { name: T.pastFirstDue, tone: 'bad' };
  if (state === 'new') return { name: T.waiting, tone: 'warn' };
  if (list) return { name: T.unresolved, tone: 'warn' };
  const runningLink = links.filter(({ stage }) => stage === 'running').pop();
  return { name: runningLink ? RUNNING_LINK_LABELS[runningLink.kind] : T.open, tone: 'warn' };
}

export const describeIssueCounts = ({ open, closed }: Schema<'IssueFigures'>): Said =>
  said(`${open} 件还没办完，${closed} 件已办结`, `${open} open, ${closed} closed`);

export function describeObjectionCounts({ open, closed, withdrawn }: Schema<'IssueFigures'>): Said {
  const total = open + closed;
  if (total === 0) return T.noObjections;
  const settled =
    withdrawn === closed ? W.withdrawn : withdrawn ? said('已答复或已撤回', 'answered or withdrawn') : T.answered;
  const status =
    open === 0
      ? settled
      : closed === 0
        ? said('未解决', 'unresolved')
        : said(`其中 ${open} 件未解决`, `${open} unresolved`);
  return said(`异议 ${total} 件，${status.zh}`, `${total} ${total === 1 ? 'objection' : 'objections'}, ${status.en}`);
}
