/** Counts what staff do in their browsers, and how long each part of a test takes. */
import type { BrowserContext } from '@playwright/test';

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

export class Stopwatch {
  readonly #lines: string[] = [];
  readonly #counts: Record<Input, number> = { action: 0, confirmation: 0 };

  /** A click, a field, a file or a reload counts as one. */
  get actions(): number {
    return this.#counts.action;
  }

  /** Starts counting the actions in this browser context. */
  async watch(context: BrowserContext): Promise<void> {
    await context.exposeFunction('noticed', (input: Input) => void (this.#counts[input] += 1));
    await context.addInitScript(reportInputs);
  }

  /** Runs `act`, and records its duration and number of actions under `name`. */
  async measure<T>(name: string, act: () => Promise<T>): Promise<T> {
    const before = this.actions;
    const begun = performance.now();
    const done = await act();

    const seconds = ((performance.now() - begun) / 1000).toFixed(1);
    this.#lines.push(`${seconds.padStart(6)} s  ${String(this.actions - before).padStart(4)} actions  ${name}`);
    return done;
  }

  toString(): string {
    const total = `${this.actions} actions in all, of which ${this.#counts.confirmation} are fields ended with Enter`;
    return [...this.#lines, total].join('\n');
  }
}
