/**
 * How long people need at each screen, and how many clicks and keys. Times are those of a test that never hesitates.
 */
import type { BrowserContext } from 'playwright-core';

interface Line {
  readonly name: string;
  readonly seconds: number;
  readonly clicks: number;
  readonly keys: number;
  readonly effort: number;
}

export class Stopwatch {
  readonly #lines: Line[] = [];
  #clicks = 0;
  #keys = 0;
  #effort = 0;

  /** What the person whose effort is counted has done so far. A click or Enter counts 1, a field 1, and a file 3. */
  get effort(): number {
    return this.#effort;
  }

  async countEffort(context: BrowserContext): Promise<void> {
    await context.exposeFunction('spent', (effort: number) => void (this.#effort += effort));
    await context.addInitScript(() => {
      const spend = (effort: number): void =>
        (globalThis as unknown as { spent: (effort: number) => void }).spent(effort);
      const filled = new WeakSet<EventTarget>();
      function notice(event: Event): void {
        const { target } = event;
        const type = target instanceof HTMLInputElement ? target.type : '';
        if (event instanceof KeyboardEvent) spend(Number(event.key === 'Enter'));
        // The click that opens the file dialog is one of a file's three.
        else if (event instanceof MouseEvent)
          spend(
            Number(event.detail > 0 && (target as Element).closest('label')?.control?.getAttribute('type') !== 'file'),
          );
        else if (type === 'file') spend(3 * ((target as HTMLInputElement).files?.length ?? 0));
        else if (target && type !== 'checkbox' && type !== 'radio' && !filled.has(target)) {
          filled.add(target);
          spend(1);
        }
      }
      for (const type of ['click', 'keydown', 'input']) addEventListener(type, notice, true);
    });
  }

  /** Counts what is done in this browser. */
  async watch(context: BrowserContext): Promise<void> {
    await context.exposeFunction('noticed', (type: string) => {
      if (type === 'click') this.#clicks += 1;
      else this.#keys += 1;
    });
    await context.addInitScript(() => {
      const noticed = (event: Event): void => {
        // A click on a label is followed by one on its field that nobody made.
        if (event.isTrusted && !(event instanceof MouseEvent && event.detail === 0))
          (globalThis as unknown as { noticed: (type: string) => void }).noticed(event.type);
      };
      for (const type of ['click', 'keydown']) addEventListener(type, noticed, true);
    });
  }

  /** Does something at a screen, and notes what it took. */
  async at<T>(name: string, act: () => Promise<T>): Promise<T> {
    const [clicks, keys, effort, begun] = [this.#clicks, this.#keys, this.#effort, performance.now()];
    const done = await act();
    const seconds = (performance.now() - begun) / 1000;
    this.#lines.push({
      name,
      seconds,
      clicks: this.#clicks - clicks,
      keys: this.#keys - keys,
      effort: this.#effort - effort,
    });
    return done;
  }

  /** A line for each screen. */
  toString(): string {
    const sum = (of: 'seconds' | 'clicks' | 'keys'): number => this.#lines.reduce((all, line) => all + line[of], 0);
    const all: Line = {
      name: 'together',
      seconds: sum('seconds'),
      clicks: sum('clicks'),
      keys: sum('keys'),
      effort: this.#effort,
    };
    return [...this.#lines, all]
      .map(
        ({ name, seconds, clicks, keys, effort }) =>
          `${seconds.toFixed(1).padStart(6)} s  ${String(clicks).padStart(4)} clicks  ${String(keys).padStart(4)} keys  ${String(effort).padStart(4)} effort  ${name}`,
      )
      .join('\n');
  }
}
