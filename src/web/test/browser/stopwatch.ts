/** Counts what staff do in their browsers, and how long each part of a test takes. */
import type { BrowserContext, Page } from '@playwright/test';

/** `confirmation` is an Enter that ends a field, as a barcode scanner also sends it. */
type Input = 'action' | 'confirmation';

/** Runs in the page. A field is counted again each time it is refilled. */
function reportInputs(): void {
  const report = (input: Input): void => (globalThis as unknown as { noticed: (input: Input) => void }).noticed(input);
  let field: EventTarget | null = null;

  function onClick(): void {
    report('action');
    field = null;
  }

  function onKey({ key }: KeyboardEvent): void {
    if (key !== 'Enter') return;
    report(field ? 'confirmation' : 'action');
    field = null;
  }

  function onInput({ target }: Event): void {
    const type = target instanceof HTMLInputElement ? target.type : '';
    if (type === 'checkbox' || type === 'radio' || target === field) return;
    report('action');
    field = type === 'file' ? null : target;
  }

  // The browser also fires `click` for Enter in a form, and twice for a label.
  // If the page shifts under a click, Playwright stops it at the window and tries again. That is still one action.
  document.addEventListener('pointerdown', onClick, true);
  addEventListener('keydown', onKey, true);
  addEventListener('input', onInput, true);

  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (navigation?.type === 'reload') report('action');
}

interface Lap {
  readonly name: string;
  readonly seconds: number;
  /** The browser in which each action was taken. */
  readonly actions: readonly BrowserContext[];
}

const countIn = (actions: readonly BrowserContext[], person: Page): number =>
  actions.filter((context) => context === person.context()).length;

export class Stopwatch {
  readonly #laps: Lap[] = [];
  readonly #actions: BrowserContext[] = [];
  #confirmationCount = 0;

  /** A click, a field, a file or a reload counts as one. */
  get actions(): number {
    return this.#actions.length;
  }

  /** The actions of the person whose browser shows this page. */
  countActionsOf(person: Page): number {
    return countIn(this.#actions, person);
  }

  /** Starts counting the actions in this browser context. */
  async watch(context: BrowserContext): Promise<void> {
    await context.exposeFunction('noticed', (input: Input) => {
      if (input === 'action') this.#actions.push(context);
      else this.#confirmationCount += 1;
    });
    await context.addInitScript(reportInputs);
  }

  /** Runs `act`, and records its duration and its actions under `name`. */
  async measure<T>(name: string, act: () => Promise<T>): Promise<T> {
    const before = this.actions;
    const begun = performance.now();
    const done = await act();

    this.#laps.push({ name, seconds: (performance.now() - begun) / 1000, actions: this.#actions.slice(before) });
    return done;
  }

  /** Lists one person's share of each part in which she acted. */
  describeShareOf(person: Page): string {
    const laps = this.#laps.map(({ name, actions }) => ({ name, count: countIn(actions, person) }));
    return laps.flatMap(({ name, count }) => (count > 0 ? `${String(count).padStart(4)}  ${name}` : [])).join('\n');
  }

  toString(): string {
    const lines = this.#laps.map(
      ({ name, seconds, actions }) =>
        `${seconds.toFixed(1).padStart(6)} s  ${String(actions.length).padStart(4)} actions  ${name}`,
    );
    const total = `${this.actions} actions in all, of which ${this.#confirmationCount} are fields ended with Enter`;
    return [...lines, total].join('\n');
  }
}
