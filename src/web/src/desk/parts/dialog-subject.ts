import type { InjectionKey, Ref } from 'vue';

/**
 * The title of the poll that a dialog acts on, if the community has several. Dialogs show it because they cover the top
 * bar and many actions cannot be undone.
 */
export const DIALOG_SUBJECT: InjectionKey<Readonly<Ref<string | undefined>>> = Symbol('dialog subject');
