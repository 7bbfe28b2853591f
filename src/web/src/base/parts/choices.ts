import { t, type Bilingual } from '../../i18n/index.ts';

/** Turns labels by value into the choices of a `ChoiceField`, in the same order. */
export const toChoices = <Value extends string>(labels: Readonly<Record<Value, Bilingual>>) =>
  (Object.keys(labels) as Value[]).map((value) => ({ value, name: t(labels[value]) }));
