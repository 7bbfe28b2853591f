/** A PostgreSQL cluster for one test file. It is removed when the tests end, even if they crash. */
import { spawn } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

/** The script's text, because the user `nobody` cannot read a checkout below /root. */
const KEEPER = readFileSync(new URL('../../../../tests/tools/keep-postgres', import.meta.url), 'utf8');
const VERSIONS = '/usr/lib/postgresql';
/** The server refuses to run as root. */
const NOBODY = 65_534;

/** Returns the folder of PostgreSQL's binaries, or `undefined` if it is not installed. */
export function findPostgresBinaries(): string | undefined {
  const versions = existsSync(VERSIONS) ? readdirSync(VERSIONS).map((version) => join(VERSIONS, version, 'bin')) : [];
  return [...(process.env['PATH'] ?? '').split(':'), ...versions].find(
    (folder) => existsSync(join(folder, 'initdb')) && existsSync(join(folder, 'pg_ctl')),
  );
}

/** Starts a cluster. */
export async function startPostgres(bin: string): Promise<{ readonly url: string; readonly stop: () => void }> {
  const folder = mkdtempSync(join(tmpdir(), 'yepiao-pg-'));
  const args = ['-c', KEEPER, 'keep-postgres', bin, folder, 'off'];
  const isRoot = process.getuid?.() === 0;
  if (isRoot) chownSync(folder, NOBODY, NOBODY);
  const keeper = isRoot
    ? spawn('setpriv', [`--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups', 'sh', ...args], {
        cwd: '/',
        stdio: ['pipe', 'pipe', 'inherit'],
      })
    : spawn('sh', args, { cwd: '/', stdio: ['pipe', 'pipe', 'inherit'] });
  const ready = await new Promise<boolean>((resolve) => {
    createInterface({ input: keeper.stdout }).once('line', (line) => resolve(line === 'ready'));
    keeper.once('exit', () => resolve(false));
  });
  if (!ready) throw new Error(`PostgreSQL does not start; its log is in ${folder}`);
  return { url: `postgresql:///postgres?host=${folder}&user=yepiao`, stop: () => keeper.stdin.end() };
}
