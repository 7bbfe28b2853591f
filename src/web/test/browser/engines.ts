/** Defines tests that start their own server, on SQLite or PostgreSQL. */
import { it, onTestFinished } from 'vitest';
import { findPostgresBinaries, startPostgres } from './postgres.ts';
import { Program } from './program.ts';

type Engine = 'SQLite' | 'PostgreSQL';
type Body = (program: Program) => Promise<void>;

interface Settings {
  /** Options of `yepiao serve`. */
  readonly options?: readonly string[];
  /** Milliseconds. */
  readonly timeout?: number;
}

/** Starts on a Monday at 9:00 in Beijing, when messages may be sent. The holiday table covers the following months. */
export const SPRING = ['--test-clock-from', '2026-03-02T01:00:00Z'];

const bin = findPostgresBinaries();

async function startCluster(): Promise<string> {
  if (!bin) throw new Error('CI is set, and PostgreSQL is not installed');
  const cluster = await startPostgres(bin);
  onTestFinished(() => cluster.stop());
  return cluster.url;
}

/** Defines a test for one database. If PostgreSQL is missing, its test is skipped locally and fails in CI. */
export function itOn(
  engine: Engine,
  title: string,
  body: Body,
  { options = SPRING, timeout = 600_000 }: Settings = {},
): void {
  it.skipIf(engine === 'PostgreSQL' && !bin && !process.env['CI'])(`${title} (${engine})`, { timeout }, async () => {
    const program = await Program.start(options, engine === 'PostgreSQL' ? await startCluster() : '');
    onTestFinished(() => program.stop());
    await body(program);
  });
}

export function itOnBothEngines(title: string, body: Body, settings?: Settings): void {
  itOn('SQLite', title, body, settings);
  itOn('PostgreSQL', title, body, settings);
}
