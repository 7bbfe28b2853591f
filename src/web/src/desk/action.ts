import { useForm, type Form } from '../base/form.ts';

/** A form with a single action. Returns a function that runs `action` through the form's `send`, and the form. */
export function useAction<Args extends unknown[]>(
  action: (...args: Args) => Promise<void>,
): [run: (...args: Args) => Promise<void>, form: Form] {
  const form = useForm();
  return [(...args) => form.send(() => action(...args)), form];
}
