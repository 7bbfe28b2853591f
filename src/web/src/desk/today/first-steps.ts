/** What an estate without a poll does first, as far as the reader can do it. */
import { Check, Drama } from 'lucide';
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { linkTo } from '../link.ts';
import type { Role } from '../screen.ts';
import { W } from '../words.ts';
import { lineOf, type TaskLine } from './tasks.ts';
import { T } from './words.ts';

/** The service names a task only to these roles: to others, its absence says nothing. */
const STEPS: readonly { kinds: readonly string[]; roles: readonly Role[]; done: Said }[] = [
  { kinds: ['chair_missing'], roles: ['operator'], done: said('已经有组长', 'The estate has a chair') },
  { kinds: ['member_missing'], roles: ['chair'], done: said('已经有同事加入', 'A colleague has joined') },
  { kinds: ['roll_missing', 'imports'], roles: ['chair', 'member'], done: said('业主名册已经导入', 'The roll is imported') },
  { kinds: ['poll_missing'], roles: ['chair'], done: said('表决已经新建', 'The vote is begun') },
];

export const isFirstStep = ({ kind }: Schema<'Task'>): boolean => STEPS.some(({ kinds }) => kinds.includes(kind));

export function listFirstSteps(estate: Schema<'CommunityWork'>, roles: readonly Role[], now: number): TaskLine[] {
  // An office's staff invite the chair, as the operator does.
  const isOwn = ({ kinds, roles: doers }: (typeof STEPS)[number]): boolean =>
    doers.some((role) => roles.includes(role)) || (estate.office_staff === true && kinds.includes('chair_missing'));
  const steps = STEPS.filter(isOwn).map(({ kinds, done }): TaskLine => {
    const task = estate.tasks.find(({ kind }) => kinds.includes(kind));
    return (task && lineOf(task, estate.community, undefined, now)) ?? { kind: kinds.join(), icon: Check, name: done, hints: [], due: W.done, tone: 'good' };
  });
  if (roles.includes('chair') && estate.rehearsal_of === undefined) {
    const button = { name: said('去彩排', 'Rehearse'), to: linkTo('rehearsal', estate.community) };
    // Before the real poll is begun.
    steps.splice(-1, 0, { kind: 'rehearsal', icon: Drama, name: T.rehearse, hints: [T.rehearseHint], due: T.suggested, button });
  }
  return steps;
}
