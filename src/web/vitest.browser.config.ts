import { existsSync, statfsSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { assembly } from './tools/assembly.ts';

// Databases lie in memory where there is room. A compiler beside the tests can hold up the disk for more than a second, and a release
// then answers 503.
const MEMORY = '/dev/shm';
const room = existsSync(MEMORY) ? statfsSync(MEMORY) : undefined;
const env = room && room.bavail * room.bsize > 4 * 2 ** 30 ? { TMPDIR: MEMORY } : {};

// The pages in a real browser: `npm run browser`, after `npm run build`.
export default defineConfig({
  plugins: [assembly()],
  test: {
    env,
    include: [
      'test/browser/**/*.test.ts',
      ...(process.env['YEPIAO_README_PICTURES'] ? ['test/browser/manual-pictures.ts'] : []),
      ...(process.env['YEPIAO_RECORD_RELEASE'] ? ['test/browser/record-release.ts'] : []),
    ],
    // These only catch a hung test, so they leave room for a slow or busy machine.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    // As long as Playwright waits: the default of one second is too short on a busy machine.
    expect: { poll: { timeout: 30_000 } },
    // One browser, one page after another: what is measured and drawn is then the same at each run.
    fileParallelism: false,
    // With its cache, vitest would order the files by the results of the last run.
    cache: false,
    // Playwright is loaded once, not for each file. Each file still has its own browser and its own service.
    isolate: false,
  },
});
