/**
 * Remembers the form that this tab submitted last, so that its receipt survives a reload. While photos are unsent, the
 * form also outlasts the tab.
 */
import { computed, reactive, type WritableComputedRef } from 'vue';
import { keepDraft } from '../../base/draft.ts';

export interface SentForm {
  readonly number: string;
  readonly name: string;
  /** The IDs of the photos that are still to be uploaded, separated by spaces. */
  readonly unsentPhotos: string;
  /** How many photos have been uploaded. */
  readonly uploadedCount: number;
  /** Set after a photo was left out. It may have arrived all the same, so `uploadedCount` may be too low. */
  readonly isCountInDoubt: boolean;
  /** Whether the sender can find the form again with an SMS code. */
  readonly getsSms: boolean;
  /** False once the sender has moved on from the receipt to the form's status. */
  readonly showsReceipt: boolean;
}

export function toSentForm(number: string, name: string, photos: readonly string[], getsSms: boolean): SentForm {
  const unsentPhotos = photos.join(' ');
  return { number, name, unsentPhotos, uploadedCount: 0, isCountInDoubt: false, getsSms, showsReceipt: true };
}

const toUnfinishedKey = (part: string): string => `yepiao.unsent.${location.pathname}.${part}`;

function loadUnfinished(part: string): Partial<SentForm> {
  try {
    return JSON.parse(localStorage.getItem(toUnfinishedKey(part)) ?? '{}') as Partial<SentForm>;
  } catch {
    return {};
  }
}

function saveUnfinished(part: string, form: SentForm | undefined): void {
  try {
    if (form?.unsentPhotos) localStorage.setItem(toUnfinishedKey(part), JSON.stringify(form));
    else localStorage.removeItem(toUnfinishedKey(part));
  } catch {
    // The form's status page still lists the photos that have arrived.
  }
}

export function useSent(part: string): WritableComputedRef<SentForm | undefined> {
  const sent = reactive(toSentForm('', '', [], false));
  keepDraft(`${part}.sent`, sent);
  if (!sent.number) Object.assign(sent, loadUnfinished(part));

  return computed({
    get: () => (sent.number ? { ...sent } : undefined),
    set(form) {
      Object.assign(sent, form ?? { number: '' });
      saveUnfinished(part, form);
    },
  });
}
