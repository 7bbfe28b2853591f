/**
 * Keyboard support for a radio group made of buttons. The group is one tab stop, and arrow keys change the selection.
 */

const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

/** The attributes of a radio. `chosen` is the index of the chosen one, or -1. */
export const describeRadio = (
  index: number,
  chosen: number,
): { role: 'radio'; 'aria-checked': boolean; tabindex: number } => ({
  role: 'radio',
  'aria-checked': index === chosen,
  tabindex: index === Math.max(chosen, 0) ? 0 : -1,
});

/** Handles the group's `keydown` event. */
export function chooseByArrow(event: KeyboardEvent): void {
  const step = STEPS[event.key];
  if (step === undefined || event.altKey) return;

  event.preventDefault();
  const radios = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>('[role=radio]')];
  const next = radios[(radios.indexOf(event.target as HTMLElement) + step + radios.length) % radios.length];
  next?.focus();
  next?.click();
}
