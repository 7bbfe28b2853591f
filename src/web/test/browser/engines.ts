/** A story with a program of its own, on SQLite or PostgreSQL. */
import { it, onTestFinished } from 'vitest';
import { programs, startPostgres } from './postgres.ts';
import { Program } from './program.ts';

type Engine = 'SQLite' | 'PostgreSQL';
type Body = (program: Program) => Promise<void>;

interface Settings {
  /** Options of `yepiao serve`. */
  readonly options?: readonly string[];
  /** Milliseconds. */
  readonly timeout?: number;
}

/** Monday, 9:00 in Beijing: messages go out, and the holiday table covers the months that follow. */
export const SPRING = ['--test-clock-from', '2026-03-02T01:00:00Z'];

const bin = programs();

async function startCluster(): Promise<string> {
  if (!bin) throw new Error('CI is set, and PostgreSQL is not installed');
  const cluster = await startPostgres(bin);
  onTestFinished(() => cluster.stop());
  return cluster.url;
}

/** Without PostgreSQL its story is reported as skipped; with CI set it fails. */
export function itOn(
  engine: Engine,
  title: string,
  body: Body,
  { options = SPRING, timeout = 300_000 }: Settings = {},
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
