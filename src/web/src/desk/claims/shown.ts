/** Keeps a held key or a double press from deciding a registration that the reviewer has not seen. */
import { onBeforeUnmount, reactive, ref, watch, type Ref } from 'vue';

/** The usual limit for a double click. */
const SETTLE_MS = 500;

export interface Shown {
  /** Whether every picture has been on the screen for a moment. */
  readonly isSeen: Readonly<Ref<boolean>>;
  readonly markShown: (file: string) => void;
}

/** `listPictures` returns the ids of the pictures on which the decision rests, or undefined while it is loading. */
export function useShown(listPictures: () => readonly string[] | undefined): Shown {
  const shown = reactive(new Set<string>());
  const isSeen = ref(false);
  let timer: ReturnType<typeof setTimeout> | undefined;

  watch(
    () => listPictures()?.every((file) => shown.has(file)),
    (areAllShown) => {
      clearTimeout(timer);
      isSeen.value = false;
      if (areAllShown) timer = setTimeout(() => (isSeen.value = true), SETTLE_MS);
    },
    { immediate: true, flush: 'sync' },
  );
  onBeforeUnmount(() => clearTimeout(timer));

  return { isSeen, markShown: (file) => void shown.add(file) };
}
