import type { Schema } from '../../base/query.ts';

/** Whether a poll's voting period ended before it opened. The service reports this to all staff as a task. */
export const hasLapsed = (tasks: readonly Schema<'EstateTask'>[], poll: string): boolean =>
  tasks.some((task) => task.kind === 'cancel_lapsed' && task.poll === poll);

/** Whether voting has ended without being opened, but the ballots in the boxes can still be counted. */
export const canCountLapsed = (tasks: readonly Schema<'EstateTask'>[], poll: string): boolean =>
  tasks.some((task) => task.kind === 'count_lapsed' && task.poll === poll);
