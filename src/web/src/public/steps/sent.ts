/**
 * Remembers the form that this tab submitted last, so that its receipt survives a reload. While photos are unsent, the
 * form also outlasts the tab.
 */
import { computed, reactive, type WritableComputedRef } from 'vue';
import { readFromDevice, saveOnDevice } from '../../base/device-memory.ts';
import { DRAFT_LIFE_MS, keepDraft } from '../../base/draft.ts';
import { parseStored } from '../../base/memory.ts';
import { deletePhoto } from '../../base/photo-store.ts';
import type { Kept } from '../parts/kept.ts';
import { listReceipts } from '../parts/receipts.ts';

export interface SentForm {
  readonly number: string;
  readonly name: string;
  /** The IDs of the photos that are still to be uploaded, separated by spaces. */
  readonly unsentPhotos: string;
  /** How many photos have been uploaded. */
  readonly uploadedCount: number;
  /** Whether `uploadedCount` may be too low, because a photo was left out or another tab has added one. */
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

/** Deletes the photos that are still waiting, for a form that can no longer take them. */
export function dropUnsentPhotos(form: SentForm): SentForm {
  for (const id of form.unsentPhotos.split(' ').filter(Boolean)) void deletePhoto(id);
  return { ...form, unsentPhotos: '' };
}

/** Finds the receipt of a form whose upload stopped when its tab was closed. */
export const findUnfinishedReceipt = (scope: string, form: SentForm | undefined): Kept | undefined =>
  form?.unsentPhotos ? listReceipts(scope).find(({ number }) => number === form.number) : undefined;

/** The photos are gone after a day. For the rest of this time, the sender is told that they were lost. */
const UNFINISHED_LIFE_MS = 7 * DRAFT_LIFE_MS;

const toUnfinishedKey = (part: string): string => `yepiao.unsent.${location.pathname}.${part}`;

function loadUnfinished(part: string): Partial<SentForm> {
  const form = parseStored<Partial<SentForm>>(readFromDevice(toUnfinishedKey(part)));
  // A photo's ID starts with its time.
  const age = Date.now() - Number.parseInt(form?.unsentPhotos ?? '', 10);
  if (age < UNFINISHED_LIFE_MS) return { ...form, isCountInDoubt: true };

  saveOnDevice(toUnfinishedKey(part), undefined);
  return {};
}

export function useSent(part: string): WritableComputedRef<SentForm | undefined> {
  const sent = reactive(toSentForm('', '', [], false));
  keepDraft(`${part}.sent`, sent);
  if (!sent.number) Object.assign(sent, loadUnfinished(part));

  return computed({
    get: () => (sent.number ? { ...sent } : undefined),
    set(form) {
      Object.assign(sent, form ?? toSentForm('', '', [], false));
      saveOnDevice(toUnfinishedKey(part), form?.unsentPhotos ? JSON.stringify(form) : undefined);
    },
  });
}
