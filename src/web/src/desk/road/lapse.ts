import type { Schema } from '../../base/asked.ts';

/**
 * Whether a poll's days of voting have passed without its opening. The service then lists one task for it, to all its
 * staff.
 */
export const hasLapsed = (tasks: readonly Schema<'EstateTask'>[], poll: string): boolean =>
  tasks.some((task) => task.kind === 'cancel_lapsed' && task.poll === poll);
