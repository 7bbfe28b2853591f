import type { Schema } from '../../base/asked.ts';
import { toLocal } from '../local-time.ts';

export interface Due {
  /** The last day, `2026-04-04`. */
  readonly day: string;
  readonly isOverdue: boolean;
}

/**
 * What the service says of when the notice of the meeting has to hang everywhere, so that the voting begins as
 * announced.
 */
export function findMeetingDue(
  { overrides }: Schema<'Poll'>,
  { state, warnings, plan }: Schema<'PollRoad'>,
): Due | undefined {
  // The chair has published a reason for beginning without the whole period.
  if (state !== 'announced' || overrides.some(({ period }) => period === 'notice')) return undefined;
  const warning = warnings.find(({ notice, due }) => notice === 'meeting' && due !== undefined);
  // Canvassers get no warnings.
  const day = warning?.due
    ? toLocal(warning.due, true).day
    : plan.find((stage) => stage.state === 'announced')?.post_by;
  return day ? { day, isOverdue: warning?.overdue === true } : undefined;
}
