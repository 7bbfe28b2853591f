import type { Schema } from '../../base/asked.ts';
import { tasksOf, type Task } from '../work.ts';
import { toLine, type TaskLine } from './task-line.ts';

export type { TaskLine };

/** A part of an estate's tasks, in the service's order. Empty until they are read. */
export const listTasks = (
  estate: Schema<'CommunityWork'> | undefined,
  isWanted: (task: Task) => boolean = () => true,
): TaskLine[] =>
  estate ? (tasksOf(estate)?.tasks ?? []).filter(isWanted).map((task) => toLine(task, estate.community)) : [];
