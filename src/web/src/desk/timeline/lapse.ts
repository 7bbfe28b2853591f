import type { Schema } from '../../base/query.ts';

/** Whether a poll's voting period ended before it opened. The service reports this to all staff as a task. */
export const hasLapsed = (tasks: readonly Schema<'EstateTask'>[], poll: string): boolean =>
  tasks.some((task) => task.kind === 'cancel_lapsed' && task.poll === poll);
