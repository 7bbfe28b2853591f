// `npm run format` checks the formatting of scripts and Vue templates with Biome, and `npm run format -- --write` fixes
// it. Name files to format only those. The files in eslint.older.txt are skipped.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { restoreSpaces } from './template-spaces.ts';

const { values, positionals } = parseArgs({ options: { write: { type: 'boolean' } }, allowPositionals: true });

// src/api/types.ts is generated.
const exempt = new Set([...readFileSync('eslint.older.txt', 'utf8').split('\n'), 'src/api/types.ts']);
const listFiles = (/** @type {string} */ folder) =>
  readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
const candidates =
  positionals.length > 0 ? positionals : [...readdirSync('.'), ...['src', 'test', 'tools'].flatMap(listFiles)];
const files = candidates
  .map((file) => relative('.', file).replaceAll(sep, '/'))
  .filter((file) => /\.(ts|vue|m?js)$/.test(file) && !file.startsWith('../') && !exempt.has(file));

function fail(/** @type {string} */ message) {
  console.error(message);
  process.exitCode = 1;
}

/** Formats copies of the files, because Biome's templates are only correct once their spaces are restored. */
function formatCopies(/** @type {string} */ folder) {
  for (const file of files) cpSync(file, join(folder, file));

  // biome.json excludes components, so that an editor cannot format them without that step.
  const config = JSON.parse(readFileSync('biome.json', 'utf8'));
  delete config.files;
  writeFileSync(join(folder, 'biome.json'), JSON.stringify(config));

  const biome = fileURLToPath(import.meta.resolve('@biomejs/biome/bin/biome'));
  const { status, stderr } = spawnSync(process.execPath, [biome, 'format', '--write'], {
    cwd: folder,
    encoding: 'utf8',
  });
  if (status !== 0) fail(`Biome failed:\n${stderr}`);
}

const originals = new Map(files.map((file) => [file, readFileSync(file, 'utf8')]));
const copies = mkdtempSync(join(tmpdir(), 'yepiao-format-'));
try {
  formatCopies(copies);

  for (const [file, original] of originals) {
    const copy = readFileSync(join(copies, file), 'utf8');
    const formatted = file.endsWith('.vue') && copy !== original ? restoreSpaces(original, copy) : copy;
    if (formatted === original) continue;

    if (formatted === undefined)
      fail(`Formatting ${file} would change its text. Move any comment out of the middle of a sentence.`);
    else if (values.write) writeFileSync(file, formatted);
    else fail(`${file} is not formatted. Run: npm run format --prefix src/web -- --write`);
  }
} finally {
  rmSync(copies, { recursive: true });
}
