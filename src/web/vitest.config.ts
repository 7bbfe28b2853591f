import { readdirSync, readFileSync } from 'node:fs';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vitest/config';
import { assembly } from './tools/assembly.ts';

// The unit tests. Starting a worker and loading the modules takes longer than most test files, so files share workers
// where they can.
const GROUPS = ['plain', 'compiled', 'isolated'] as const;

/**
 * A file needs its own worker if it uses mocks, loads a module under special conditions, or switches the arithmetic.
 */
const NEEDS_ISOLATION = /\bvi\.|\bimport\(|\buse(?:Compiled|Arithmetic|Sha256)\(/;
/** These helpers switch the whole worker to WebAssembly. The other files must keep testing the plain arithmetic. */
const USES_COMPILED = /\.\/(?:archives|public)\.ts'/;

function findGroup(file: string): (typeof GROUPS)[number] {
  const source = readFileSync(new URL(file, import.meta.url), 'utf8');
  if (NEEDS_ISOLATION.test(source)) return 'isolated';

  return USES_COMPILED.test(source) ? 'compiled' : 'plain';
}

const files = readdirSync(new URL('test', import.meta.url), { recursive: true, encoding: 'utf8' })
  .map((name) => `test/${name.replaceAll('\\', '/')}`)
  .filter((file) => file.endsWith('.test.ts') && !file.startsWith('test/browser/'));

export default defineConfig({
  plugins: [vue({ features: { optionsAPI: false } }), assembly()],
  test: {
    pool: 'threads',
    // Node.js's own sessionStorage would carry data between the files that share a worker. Tests stub it instead.
    execArgv: ['--no-experimental-webstorage'],
    // These limits only end a test that hangs. A busy machine takes long over proofs.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    projects: GROUPS.map((name) => ({
      extends: true,
      test: { name, include: files.filter((file) => findGroup(file) === name), isolate: name === 'isolated' },
    })),
  },
});
