/** The `test` that all browser tests use. Its fixtures start what a test asks for, and stop it afterwards. */
import { test as base } from '@playwright/test';
import { startDemo, type Demo } from './demo.ts';
import { findPostgresBinaries, startPostgres } from './postgres.ts';
import { Program } from './program.ts';

export { expect } from '@playwright/test';

export const ENGINES = ['SQLite', 'PostgreSQL'] as const;

/** Starts on a Monday at 9:00 in Beijing, when messages may be sent. The holiday table covers the following months. */
export const SPRING = ['--test-clock-from', '2026-03-02T01:00:00Z'];

interface ProgramSettings {
  /** Replaces `serveOptions`. */
  readonly options?: readonly string[];
  readonly engine?: (typeof ENGINES)[number];
  readonly publicUrl?: string;
}

interface Fixtures {
  /** Options of `yepiao serve`. Set them for a file or a group with `test.use`. */
  serveOptions: readonly string[];
  /** A server with an empty SQLite database and a test clock. */
  program: Program;
  /** Starts a server with other settings, or a second one. */
  startProgram: (settings?: ProgramSettings) => Promise<Program>;
  /** A fresh copy of the demo, with voting open. */
  demo: Demo;
  /** Runs the callbacks of `onTestFinished`, and closes the browser contexts that the test left open. */
  cleanUp: void;
}

let callbacks: (() => unknown)[] | undefined;

/** Lets a helper clean up after the current test. Callbacks run in reverse order. */
export function onTestFinished(callback: () => unknown): void {
  if (!callbacks) throw new Error('onTestFinished was called outside a test. Use test.afterAll instead.');
  callbacks.push(callback);
}

/** If PostgreSQL is missing, the test is skipped locally and fails in CI. */
async function startCluster(): Promise<string> {
  const bin = findPostgresBinaries();
  base.skip(!bin && !process.env['CI'], 'needs PostgreSQL');
  if (!bin) throw new Error('CI is set, and PostgreSQL is not installed');

  const cluster = await startPostgres(bin);
  onTestFinished(() => cluster.stop());
  return cluster.url;
}

export const test = base.extend<Fixtures>({
  serveOptions: [[], { option: true }],

  program: async ({ startProgram }, use) => use(await startProgram()),

  startProgram: ({ serveOptions }, use) =>
    use(async ({ options = serveOptions, engine = 'SQLite', publicUrl } = {}) => {
      const database = engine === 'PostgreSQL' ? await startCluster() : '';
      const program = await Program.start(options, database, publicUrl);
      onTestFinished(() => program.stop());
      return program;
    }),

  // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  demo: async ({}, use) => {
    const demo = await startDemo();
    onTestFinished(() => demo.stop());
    await use(demo);
  },

  cleanUp: [
    async ({ browser }, use) => {
      const sharedContexts = browser.contexts();
      callbacks = [];
      await use();

      const pending = callbacks.reverse();
      callbacks = undefined;
      for (const context of browser.contexts()) {
        if (!sharedContexts.includes(context)) pending.push(() => context.close());
      }

      // Some callbacks make assertions, and a failed one must not leave a server running.
      const errors: unknown[] = [];
      for (const callback of pending) {
        try {
          await callback();
        } catch (error) {
          errors.push(error);
        }
      }
      if (errors.length > 0) throw errors[0];
    },
    { auto: true },
  ],
});
