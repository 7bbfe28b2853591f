/**
 * Moves through a form one step at a time. Each step is a history entry with the same URL, so the browser's back button
 * returns to the previous step, and a reload stays on the current one.
 */
import { computed, nextTick, onBeforeUnmount, reactive, ref, shallowRef } from 'vue';
import type { Refused } from '../../base/api.ts';
import { keepDraft } from '../../base/draft.ts';
import { useForm } from '../../base/form.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { toStepDraft } from './suggest.ts';

/** What is missing or wrong, by the field's name in the API. */
export type Problems = Record<string, Bilingual | false>;

export interface Step<Name extends string> {
  readonly name: Name;
  /** The API's names of the step's fields. A name also covers the fields inside it. */
  readonly fields: readonly string[];
  readonly validate?: () => Problems;
  /** Sends the step's answers. If it fails, the form stays on the step. */
  readonly complete?: () => Promise<void>;
}

export interface Steps<Name extends string = string> {
  readonly current: Name;
  /** Counts from 1. */
  readonly position: number;
  readonly count: number;
  readonly wrong: Readonly<Record<string, string>>;
  readonly problem: Refused | undefined;
  readonly isSending: boolean;
  /** Unset if going back leaves the form. */
  readonly back: (() => void) | undefined;
  /** Validates the step, and then goes on or submits the form. */
  next(this: void): Promise<void>;
  /** Opens another step, which then returns to the current one. */
  edit(this: void, name: Name): void;
  /** Opens an earlier step, after which every later one comes again. */
  redo(this: void, name: Name): void;
  /** Removes the steps from the history, for a form that is closed without being submitted. */
  finish(this: void): void;
}

interface Entry<Name> {
  readonly step: Name;
  /** The number of this form's history entries before this one. */
  readonly depth: number;
  readonly isDetour: boolean;
}

async function focusFirstError(): Promise<void> {
  await nextTick();
  const field = document.querySelector<HTMLElement>('[aria-invalid], .field.wrong input');
  field?.focus();
  field?.scrollIntoView({ block: 'center' });
}

/** `submit` runs after the last step, and must unmount the form if it succeeds. */
export function useSteps<Name extends string>(
  draft: string,
  steps: readonly [Step<Name>, ...Step<Name>[]],
  submit: () => Promise<void>,
  start: Name = steps[0].name,
): Steps<Name> {
  const form = useForm('form/');
  const saved = reactive<{ step: string }>({ step: start });
  const forgetStep = keepDraft(toStepDraft(draft), saved);

  const indexOf = (name: string): number => steps.findIndex((step) => step.name === name);
  const listProblems = (step?: Step<Name>): [string, string][] =>
    Object.entries(step?.validate?.() ?? {}).flatMap(([field, text]) => (text ? [[field, t(text)]] : []));
  const findIncomplete = (): Step<Name> | undefined => steps.find((step) => listProblems(step).length > 0);

  /** Reads the current history entry. The forward button must not skip an incomplete step. */
  function readEntry(): Entry<Name> {
    const { step = saved.step, depth = 0, isDetour = false } = (history.state ?? {}) as Partial<Entry<string>>;
    const wanted = steps[indexOf(step)] ?? steps[0];
    const incomplete = findIncomplete();

    const isTooFar = incomplete !== undefined && indexOf(incomplete.name) < indexOf(wanted.name);
    return { step: isTooFar ? incomplete.name : wanted.name, depth, isDetour };
  }

  const entry = shallowRef(readEntry());
  history.replaceState(entry.value, '');

  const index = computed(() => indexOf(entry.value.step));
  /** Errors appear only after the user has tried to leave the step. */
  const showsErrors = ref(false);

  function show(shown: Entry<Name>): void {
    entry.value = shown;
    saved.step = shown.step;
    showsErrors.value = false;
  }

  function push(step: Name, isDetour: boolean): void {
    const pushed = { step, depth: entry.value.depth + 1, isDetour };
    history.pushState(pushed, '');
    show(pushed);
  }

  function reopen(name: Name, isDetour: boolean): void {
    form.clear();
    push(name, isDetour);
  }

  const { hash } = location;
  function followHistory(): void {
    if (location.hash !== hash) return;
    form.clear();
    show(readEntry());
  }
  addEventListener('popstate', followHistory);
  onBeforeUnmount(() => removeEventListener('popstate', followHistory));

  function goBack(): void {
    if (entry.value.depth > 0) return history.back();

    // A form that was reopened in the middle has no history to go back through.
    history.replaceState({ ...entry.value, step: steps[index.value - 1]?.name }, '');
    followHistory();
  }

  async function send(): Promise<void> {
    await form.send(submit);
    if (!form.problem.value) return finish();

    const rejected = Object.keys(form.wrong).map((pointer) => pointer.split('/')[0]);
    const step = steps.find(({ fields }) => fields.some((field) => rejected.includes(field)));
    if (!step) return;

    if (step.name !== entry.value.step) push(step.name, true);
    await focusFirstError();
  }

  /** Unwinds the history, so that going back from the receipt leaves the form. */
  function finish(): void {
    forgetStep();
    removeEventListener('popstate', followHistory);
    if (location.hash !== hash) return;

    const forgetEntry = (): void => history.replaceState(null, '');
    if (entry.value.depth === 0) return forgetEntry();

    addEventListener('popstate', forgetEntry, { once: true });
    history.go(-entry.value.depth);
  }

  async function next(): Promise<void> {
    if (form.sending.value) return;
    form.clear();

    if (listProblems(steps[index.value]).length > 0) {
      showsErrors.value = true;
      return focusFirstError();
    }

    const complete = steps[index.value]?.complete;
    if (complete) {
      await form.send(complete);
      if (form.problem.value || location.hash !== hash) return;
    }

    const following = steps[index.value + 1];
    if (!following) return send();
    if (entry.value.isDetour) return history.back();
    push(following.name, false);
  }

  return reactive({
    current: computed(() => entry.value.step),
    position: computed(() => index.value + 1),
    count: steps.length,
    wrong: computed(() => ({
      ...form.wrong,
      ...Object.fromEntries(showsErrors.value ? listProblems(steps[index.value]) : []),
    })),
    problem: form.problem,
    isSending: form.sending,
    back: computed(() => (entry.value.depth > 0 || index.value > 0 ? goBack : undefined)),
    next,
    edit: (name: Name) => reopen(name, true),
    redo: (name: Name) => reopen(name, false),
    finish,
  });
}
