/**
 * What the screens of the identity step share: the page's head names the step, and each screen's heading gets the
 * focus, or else its field for the code.
 */
import { nextTick, watch, type Ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { useHead } from '../frame.ts';
import { say } from '../lang.ts';

export interface Step {
  readonly heading: Said;
  /** Another title for the head. */
  readonly title?: Said | undefined;
  /** What the head's back button does instead of leaving the screen. */
  readonly back?: () => void;
}

const TITLE = said('确认是您本人', 'Confirm it is you');

export function useStep(step: Readonly<Ref<Step>>, heading: Readonly<Ref<HTMLElement | null>>): void {
  useHead(() => ({ title: step.value.title ?? TITLE, back: step.value.back }));
  watch(
    step,
    async (current) => {
      await nextTick();
      document.title = `${say(current.heading)} · ${say(current.title ?? TITLE)}`;
      scrollTo(0, 0);
      (
        heading.value?.closest('form')?.querySelector<HTMLElement>('[autocomplete=one-time-code]') ?? heading.value
      )?.focus({ preventScroll: true });
    },
    { immediate: true },
  );
}
