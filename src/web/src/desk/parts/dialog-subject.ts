import type { InjectionKey, Ref } from 'vue';

/**
 * The title of the poll that a dialog acts on, where the estate has several. The dialog hides the top bar, and many
 * acts cannot be undone.
 */
export const DIALOG_SUBJECT: InjectionKey<Readonly<Ref<string | undefined>>> = Symbol('dialog subject');
