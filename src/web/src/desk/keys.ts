/**
 * Keyboard shortcuts for review queues. They are disabled while a field has focus or a dialog is open. Use `KeyHint` to
 * show them on buttons.
 */
import { onBeforeUnmount, onMounted } from 'vue';

const EDITABLE_SELECTOR = 'input, textarea, select, [contenteditable]';

/** `actions` is keyed by `KeyboardEvent.key` in lower case, such as `j` or `enter`. */
export function useKeys(actions: Readonly<Record<string, (event: KeyboardEvent) => unknown>>): void {
  function onKeyDown(event: KeyboardEvent): void {
    const target = event.target as HTMLElement | null;
    if (
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      event.isComposing ||
      target?.closest(EDITABLE_SELECTOR) ||
      document.querySelector('dialog[open]')
    )
      return;
    // Let a focused button or link handle Enter itself.
    if (event.key === 'Enter' && target?.closest('button, a, summary')) return;

    const action = actions[event.key.toLowerCase()];
    if (!action) return;
    event.preventDefault();
    void action(event);
  }

  onMounted(() => window.addEventListener('keydown', onKeyDown));
  onBeforeUnmount(() => window.removeEventListener('keydown', onKeyDown));
}
