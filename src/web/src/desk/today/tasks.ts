import type { Schema } from '../../base/query.ts';
import { isDue, tasksOf, type Task } from '../work.ts';
import { toTaskLine, type TaskLine } from './task-line.ts';

export type { TaskLine };

/** Returns a community's matching tasks in the server's order. The list is empty until they have loaded. */
export const listTasks = (
  communityWork: Schema<'CommunityWork'> | undefined,
  isWanted: (task: Task) => boolean = () => true,
): TaskLine[] =>
  communityWork
    ? (tasksOf(communityWork)?.tasks ?? []).filter(isWanted).map((task) => toTaskLine(task, communityWork.community))
    : [];

const SETUP_KINDS = ['poll_missing', 'finish_questions', 'check_roll', 'name_team', 'name_trustees', 'publish_roll'];

/** Lists what is due on the way to publishing the roll. If `poll` is given, other polls are left out. */
export const listSetupTasks = (communityWork: Schema<'CommunityWork'> | undefined, poll?: string): TaskLine[] =>
  listTasks(
    communityWork,
    (task) => isDue(task) && SETUP_KINDS.includes(task.kind) && (!poll || !task.poll || task.poll === poll),
  );
