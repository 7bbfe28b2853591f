import type { Schema } from '../../base/query.ts';
import { toLocal } from '../local-time.ts';

export interface Due {
  /** The last day for posting, such as `2026-04-04`. */
  readonly day: string;
  readonly isOverdue: boolean;
}

/** Returns the server's deadline for posting the meeting notice everywhere, so that voting can open as announced. */
export function findMeetingNoticeDeadline(
  { overrides }: Schema<'Poll'>,
  { state, warnings, plan }: Schema<'PollRoad'>,
): Due | undefined {
  // There is no deadline if the chair has published a reason for shortening the notice period.
  if (state !== 'announced' || overrides.some(({ period }) => period === 'notice')) return undefined;

  const warning = warnings.find(({ notice, due }) => notice === 'meeting' && due !== undefined);
  // Canvassers do not receive warnings, so fall back to the plan.
  const day = warning?.due
    ? toLocal(warning.due, true).day
    : plan.find((stage) => stage.state === 'announced')?.post_by;
  return day ? { day, isOverdue: warning?.overdue === true } : undefined;
}
