/** Which registration screen this tab shows. It survives a reload, because a phone may unload the page for its camera. */
import { forgetDraft, suggestDraft } from '../../base/draft.ts';
import { remember, remembered } from '../../base/memory.ts';
import { discardHeldPhotos } from '../steps/held-photos.ts';
import { toStepDraft } from '../steps/suggest.ts';

export interface View {
  /** `status` and `start` are requests, which open the form instead if that is what comes next. */
  name: 'status' | 'start' | 'form' | 'retake' | 'list' | 'full' | 'moving' | 'withdrawn';
  /** The registration that is shown or being completed. */
  number: string;
}

export const VIEW_DRAFT = 'register.view';
export const FORM_DRAFT = 'register.form';

export const requestView = (view: View): void => suggestDraft(location.pathname, VIEW_DRAFT, view);

/** Nothing of one owner's form may reach the next owner's, least of all the photo. */
export function clearForm(): void {
  forgetDraft(FORM_DRAFT);
  forgetDraft(toStepDraft(FORM_DRAFT));
  discardHeldPhotos(FORM_DRAFT);
}

/** Makes the next form say that the owner's old note is of no use. */
export const announceNewCode = (): void => suggestDraft(location.pathname, FORM_DRAFT, { hasNewCode: true });

const BALLOT_KEY = 'yepiao.register.ballot';

/** Notes that this tab came from a poll's voting page, which still has the owner's slip. */
export const rememberBallot = (poll: string): void => remember(BALLOT_KEY, poll);
export const cameFromBallot = (poll: string): boolean => remembered(BALLOT_KEY) === poll;
