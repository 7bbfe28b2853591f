/** An issue as the pages show it. The desk uses this too. */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { PARTIES, RUNNING, T } from './words.ts';

export type Issue = Schema<'PublicIssue'>;
export type Party = NonNullable<Issue['party']>;
export type Detail = Schema<'IssueDetails'>['shares'][number];

export const nameNumber = (number: number): Said => said(`第 ${number} 号`, `No. ${number}`);

export const nameSpeaker = ({ party, relayed }: Schema<'IssueReply'>): Said =>
  relayed ? said(`${PARTIES[party].zh}（工作人员代录）`, `${PARTIES[party].en} (entered by the staff)`) : PARTIES[party];

/** Where an issue stands. An answer does not resolve an objection to a list. */
export function describeState({ state, list, overdue, links }: Issue): { readonly name: Said; readonly tone: 'good' | 'warn' | 'bad' } {
  if (state === 'closed') return { name: list ? T.resolved : T.closed, tone: 'good' };
  if (overdue) return { name: T.overdue, tone: 'bad' };
  if (state === 'new') return { name: T.waiting, tone: 'warn' };
  if (list) return { name: T.unresolved, tone: 'warn' };
  const running = links.filter(({ stage }) => stage === 'running').pop();
  return { name: running ? RUNNING[running.kind] : T.open, tone: 'warn' };
}

export const countIssues = ({ open, closed }: Schema<'IssueFigures'>): Said => said(`${open} 件在办，${closed} 件已办结`, `${open} in hand, ${closed} closed`);

export function countObjections({ open, closed }: Schema<'IssueFigures'>): Said {
  const all = open + closed;
  if (all === 0) return T.noObjections;
  const rest = open === 0 ? said('已解决', 'resolved') : closed === 0 ? said('未解决', 'unresolved') : said(`其中 ${open} 件未解决`, `${open} unresolved`);
  return said(`异议 ${all} 件，${rest.zh}`, `${all} ${all === 1 ? 'objection' : 'objections'}, ${rest.en}`);
}
