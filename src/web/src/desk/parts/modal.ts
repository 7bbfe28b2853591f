/** Opens a `<dialog>` as a modal, with a fallback for Safari before 15.4, which has no `showModal`. */

const FOCUSABLE =
  'a[href], button:not([disabled]), input:not([disabled]), select:not([disabled]), textarea:not([disabled]), summary, [tabindex="0"]';

/** The dialogs opened with the fallback. The last one traps the focus. */
const stack: HTMLElement[] = [];

function openWithFallback(dialog: HTMLElement): () => void {
  const opener = document.activeElement as HTMLElement | null;
  const backdrop = document.createElement('div');
  backdrop.className = 'veil';
  dialog.before(backdrop);

  for (const [name, value] of Object.entries({ open: '', role: 'dialog', 'aria-modal': 'true' }))
    dialog.setAttribute(name, value);
  stack.push(dialog);

  const listTabStops = (): HTMLElement[] =>
    [...dialog.querySelectorAll<HTMLElement>(FOCUSABLE)].filter((stop) => stop.offsetParent !== null);

  function onKeyDown(event: KeyboardEvent): void {
    if (stack[stack.length - 1] !== dialog) return;
    if (event.key === 'Escape') dialog.dispatchEvent(new Event('cancel', { cancelable: true }));
    if (event.key !== 'Tab') return;

    const tabStops = event.shiftKey ? listTabStops().reverse() : listTabStops();
    if (dialog.contains(document.activeElement) && document.activeElement !== tabStops[tabStops.length - 1]) return;
    event.preventDefault();
    tabStops[0]?.focus();
  }

  document.addEventListener('keydown', onKeyDown);
  (dialog.querySelector<HTMLElement>('[autofocus]') ?? listTabStops()[0])?.focus();

  return () => {
    document.removeEventListener('keydown', onKeyDown);
    stack.splice(stack.indexOf(dialog), 1);
    backdrop.remove();
    opener?.focus();
  };
}

/** Opens a modal that traps focus and fires `cancel` on Esc. Returns a function that closes it and restores focus. */
export function openModal(dialog: HTMLDialogElement): () => void {
  if (typeof dialog.showModal !== 'function') return openWithFallback(dialog);
  dialog.showModal();
  return () => dialog.close();
}
