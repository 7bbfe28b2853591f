import type { Schema } from '../../base/query.ts';
import { isReviewPeriod, type Election, type NominationDetails } from './nominations.ts';
import { FORM_OBSTACLES } from './unchecked.ts';

/** Where the review of an open nomination stands, from the user's point of view. */
export type ReviewState =
  | 'awaits_consent'
  /** A form that does not match the roll, or whose owner already has a nomination. */
  | 'blocked'
  | 'decided'
  | 'too_early'
  /** Reviews have not begun, but the user can already check the nominee's ID. */
  | 'id_check'
  /** The user has another role, or reviews have ended. */
  | 'read_only'
  | 'given'
  /** The user and a colleague disagree, so a third reviewer must decide. */
  | 'split'
  /** The user is the nominee or recommended them. */
  | 'barred'
  | 'mine';

/** `reviewer` is the user's account ID, if their role lets them review. */
export function findReviewState(
  { nomination, nominee, form_state: formState }: NominationDetails,
  { poll, nominations }: Election,
  reviewer: string | undefined,
): ReviewState {
  if (formState && FORM_OBSTACLES[formState]) return 'blocked';
  // A dismissed form can still be reviewed.
  if (!formState && nomination.standing !== 'in_review')
    return nomination.standing === 'awaits_consent' ? 'awaits_consent' : 'decided';

  if (poll.state === 'roll_published') {
    const canCheckId = reviewer && nominee && !isIdentified(nominee) && !nominee.identified_by.includes(reviewer);
    return canCheckId ? 'id_check' : 'too_early';
  }
  if (!reviewer || !isReviewPeriod(poll)) return 'read_only';
  if (nominee?.reviews.some(({ by }) => by === reviewer)) return nominee.reviews.length > 1 ? 'split' : 'given';

  return nominations.find(({ id }) => id === nomination.id)?.own_review === 'barred' ? 'barred' : 'mine';
}

/** Whether the nominee entered an SMS code, or showed their ID to two staff members. */
export const isIdentified = (nominee: Schema<'Nominee'>): boolean =>
  nominee.identified_by_code || nominee.identified_by.length >= 2;
