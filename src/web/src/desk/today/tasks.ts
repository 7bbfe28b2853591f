import type { Schema } from '../../base/query.ts';
import { tasksOf, type Task } from '../work.ts';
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
