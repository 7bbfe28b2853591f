/** Keeps a held key or a double press from deciding a registration that the reviewer has not seen. */
import { onBeforeUnmount, reactive, ref, watch } from 'vue';

/** The usual limit for a double click. */
const SETTLE_MS = 500;

/** `listPictures` returns the ids of the pictures on which the decision rests, or undefined while it is loading. */
export function useShown(listPictures: () => readonly string[] | undefined) {
  const shown = reactive(new Set<string>());
  /** Whether every picture has been on the screen for a moment. */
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

  return { isSeen, markShown: (file: string) => void shown.add(file) };
}
