/**
 * Keys for queues: J and K, Enter, U. They rest while somebody types, and with a dialog open. Show them on the buttons
 * (`KeyHint`).
 */
import { onBeforeUnmount, onMounted } from 'vue';

const TYPING = 'input, textarea, select, [contenteditable]';

/** `actions` by the key in lower case, as the browser names it: `j`, `enter`. */
export function useKeys(actions: Readonly<Record<string, () => unknown>>): void {
  function press(event: KeyboardEvent): void {
    const target = event.target as HTMLElement | null;
    if (
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      event.isComposing ||
      target?.closest(TYPING) ||
      document.querySelector('dialog[open]')
    )
      return;
    // Enter on a button or a link is that button's own.
    if (event.key === 'Enter' && target?.closest('button, a, summary')) return;
    const action = actions[event.key.toLowerCase()];
    if (!action) return;
    event.preventDefault();
    void action();
  }
  onMounted(() => window.addEventListener('keydown', press));
  onBeforeUnmount(() => window.removeEventListener('keydown', press));
}
