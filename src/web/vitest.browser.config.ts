import { defineConfig } from 'vitest/config';
import { assembly } from './tools/assembly.ts';

// The pages in a real browser: `npm run browser`, after `npm run build`.
export default defineConfig({
  plugins: [assembly()],
  test: {
    include: ['test/browser/**/*.test.ts'],
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // As long as Playwright waits: the default of one second is too short on a busy machine.
    expect: { poll: { timeout: 30_000 } },
    // One browser, one page after another: what is measured and drawn is then the same at each run.
    fileParallelism: false,
  },
});
