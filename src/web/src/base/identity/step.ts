/**
 * Shared behaviour of the sign-in screens: sets the page title, and focuses the code field or, failing that, the
 * heading.
 */
import { nextTick, watch, type Ref } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useHead } from '../frame.ts';

export interface Step {
  readonly heading: Bilingual;
  /** Overrides the title in the page header. */
  readonly title?: Bilingual | undefined;
  /** Overrides the Back button, which normally leaves the screen. */
  readonly back?: () => void;
}

const TITLE = bilingual('确认是您本人', 'Confirm it is you');

export function useStep(step: Readonly<Ref<Step>>, heading: Readonly<Ref<HTMLElement | null>>): void {
  useHead(() => ({ title: step.value.title ?? TITLE, back: step.value.back }));
  watch(
    step,
    async (current) => {
      await nextTick();
      document.title = `${t(current.heading)} · ${t(current.title ?? TITLE)}`;
      scrollTo(0, 0);
      (
        heading.value?.closest('form')?.querySelector<HTMLElement>('[autocomplete=one-time-code]') ?? heading.value
      )?.focus({ preventScroll: true });
    },
    { immediate: true },
  );
}
