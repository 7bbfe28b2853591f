/** The photos that the user has chosen for a form. They stay on the phone until the form has been submitted. */
import { computed, onBeforeUnmount, reactive, ref, shallowRef } from 'vue';
import { DRAFT_LIFE_MS, keepDraft } from '../../base/draft.ts';
import { deletePhoto, deletePhotosBefore, loadPhoto, storePhoto } from '../../base/photo-store.ts';
import { PDF, useFileChoice } from '../parts/file-choice.ts';
import { toPhotoDraft } from './suggest.ts';

export interface HeldPhoto {
  readonly id: string;
  /** Unset for a PDF. */
  readonly url: string | undefined;
}

export type HeldPhotos = ReturnType<typeof useHeldPhotos>;

export const splitIds = (ids: string): string[] => ids.split(' ').filter(Boolean);

/** Deletes the photos of a form that is not on screen. */
export function discardHeldPhotos(draft: string): void {
  const saved = reactive({ ids: '' });
  const forgetIds = keepDraft(toPhotoDraft(draft), saved);
  forgetIds();
  for (const id of splitIds(saved.ids)) void deletePhoto(id);
}

/** A new portrait replaces the previous one. Documents accumulate, and may be PDFs. */
export function useHeldPhotos(draft: string, kind: 'portrait' | 'documents') {
  const saved = reactive({ ids: '' });
  const forgetIds = keepDraft(toPhotoDraft(draft), saved);
  const list = shallowRef<readonly HeldPhoto[]>([]);
  const isRestoring = ref(saved.ids !== '');
  const { isChecking, complaint, choose } = useFileChoice(kind === 'documents' ? 'documents' : 'photos');
  const isBusy = computed(() => isRestoring.value || isChecking.value);

  function show(id: string, file: Blob): void {
    list.value = [...list.value, { id, url: file.type === PDF ? undefined : URL.createObjectURL(file) }];
  }

  function saveIds(): void {
    saved.ids = list.value.map(({ id }) => id).join(' ');
  }

  async function restore(): Promise<void> {
    for (const id of splitIds(saved.ids)) {
      const file = await loadPhoto(id);
      if (file) show(id, file);
    }
    isRestoring.value = false;
  }
  void deletePhotosBefore(Date.now() - DRAFT_LIFE_MS);
  if (isRestoring.value) void restore();

  function remove(id: string): void {
    URL.revokeObjectURL(list.value.find((photo) => photo.id === id)?.url ?? '');
    list.value = list.value.filter((photo) => photo.id !== id);
    saveIds();
    void deletePhoto(id);
  }

  const add = (picked: Blob): Promise<void> =>
    choose(picked, async (file) => {
      const id = await storePhoto(file);
      if (kind === 'portrait') for (const previous of list.value) remove(previous.id);
      show(id, file);
      saveIds();
    });

  /** Ends the draft, and returns the IDs of the photos to upload. */
  function release(): string[] {
    forgetIds();
    return splitIds(saved.ids);
  }

  onBeforeUnmount(() => list.value.forEach(({ url = '' }) => URL.revokeObjectURL(url)));
  return reactive({ list, isBusy, complaint, add, remove, release });
}
