/** Types and labels for issues, shared by the community page and the staff console. */
import type { Schema } from '../../base/query.ts';
import { withRelay } from '../../base/relay.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { W as OBJECTION_TEXTS } from '../../public/objections/words.ts';
import { PARTIES, RUNNING_LINK_LABELS, TEXTS } from './words.ts';

export type Issue = Schema<'PublicIssue'>;
export type Party = NonNullable<Issue['party']>;
export type PersonalDetail = Schema<'IssueDetails'>['shares'][number];

export const formatIssueNumber = (number: number): Bilingual => bilingual(`第 ${number} 号`, `No. ${number}`);

export const formatReplyAuthor = ({ party, relayed_by: by }: Schema<'IssueReply'>): Bilingual =>
  withRelay(PARTIES[party], by);

/**
 * Returns the label and colour for an issue's state. An objection to a consultation stays unresolved until it is
 * closed, even if it has a reply.
 */
export function describeState(issue: Issue): { readonly name: Bilingual; readonly tone: 'good' | 'warn' | 'bad' | '' } {
  if (issue.withdrawn_at) return { name: OBJECTION_TEXTS.withdrawn, tone: '' };
  if (issue.state === 'closed') return { name: issue.list ? TEXTS.answered : TEXTS.closed, tone: 'good' };
  if (issue.overdue) return { name: TEXTS.overdue, tone: 'bad' };
  if (issue.past_first_due) return { name: TEXTS.pastFirstDue, tone: 'bad' };
  if (issue.state === 'new') return { name: TEXTS.waiting, tone: 'warn' };
  if (issue.list) return { name: TEXTS.unresolved, tone: 'warn' };
  const runningLink = issue.links.filter(({ stage }) => stage === 'running').pop();
  return { name: runningLink ? RUNNING_LINK_LABELS[runningLink.kind] : TEXTS.open, tone: 'warn' };
}

export const describeIssueCounts = ({ open, closed }: Schema<'IssueFigures'>): Bilingual =>
  bilingual(`${open} 件还没办完，${closed} 件已办结`, `${open} open, ${closed} closed`);

export function describeObjectionCounts({ open, closed, withdrawn }: Schema<'IssueFigures'>): Bilingual {
  const total = open + closed;
  if (total === 0) return TEXTS.noObjections;
  const settled =
    withdrawn === closed
      ? OBJECTION_TEXTS.withdrawn
      : withdrawn
        ? bilingual('已答复或已撤回', 'answered or withdrawn')
        : TEXTS.answered;
  const status =
    open === 0
      ? settled
      : closed === 0
        ? bilingual('未解决', 'unresolved')
        : bilingual(`其中 ${open} 件未解决`, `${open} unresolved`);
  return bilingual(
    `异议 ${total} 件，${status.zh}`,
    `${total} ${total === 1 ? 'objection' : 'objections'}, ${status.en}`,
  );
}
