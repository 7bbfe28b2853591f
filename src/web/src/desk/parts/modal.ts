/**
 * Opens a `<dialog>` over the page. Safari before 15.4 has no `showModal`; there this file does what the browser
 * otherwise does.
 */

const FOCUSABLE =
  'a[href], button:not([disabled]), input:not([disabled]), select:not([disabled]), textarea:not([disabled]), summary, [tabindex="0"]';

/** The dialogs that were opened by hand. The last one has the keyboard. */
const stack: HTMLElement[] = [];

function openByHand(dialog: HTMLElement): () => void {
  const opener = document.activeElement as HTMLElement | null;
  const veil = document.createElement('div');
  veil.className = 'veil';
  dialog.before(veil);
  for (const [name, value] of Object.entries({ open: '', role: 'dialog', 'aria-modal': 'true' }))
    dialog.setAttribute(name, value);
  stack.push(dialog);
  const stops = (): HTMLElement[] =>
    [...dialog.querySelectorAll<HTMLElement>(FOCUSABLE)].filter((stop) => stop.offsetParent !== null);

  function press(event: KeyboardEvent): void {
    if (stack[stack.length - 1] !== dialog) return;
    if (event.key === 'Escape') dialog.dispatchEvent(new Event('cancel', { cancelable: true }));
    if (event.key !== 'Tab') return;
    const all = event.shiftKey ? stops().reverse() : stops();
    if (dialog.contains(document.activeElement) && document.activeElement !== all[all.length - 1]) return;
    event.preventDefault();
    all[0]?.focus();
  }
  document.addEventListener('keydown', press);
  (dialog.querySelector<HTMLElement>('[autofocus]') ?? stops()[0])?.focus();
  return () => {
    document.removeEventListener('keydown', press);
    stack.splice(stack.indexOf(dialog), 1);
    veil.remove();
    opener?.focus();
  };
}

/**
 * Keeps the keyboard inside, and sends `cancel` on Esc. Returns the function that closes it and gives the focus back.
 */
export function openModal(dialog: HTMLDialogElement): () => void {
  if (typeof dialog.showModal !== 'function') return openByHand(dialog);
  dialog.showModal();
  return () => dialog.close();
}
