// The browser tests. docs/develop/web.md explains how to run and write them.
import { existsSync, statfsSync } from 'node:fs';
import { defineConfig } from '@playwright/test';
import { launchOptions } from './test/browser/chromium.ts';

// Keep databases in memory if there is room. A compiler beside the tests can hold up the disk for more than a second,
// and the server then answers 503.
const MEMORY = '/dev/shm';
const room = existsSync(MEMORY) ? statfsSync(MEMORY) : undefined;
if (room && room.bavail * room.bsize > 4 * 2 ** 30) process.env['TMPDIR'] = MEMORY;

// Playwright empties its output folder when it starts, so each run gets its own. Workers inherit the variable.
const run = (process.env['YEPIAO_BROWSER_RUN'] ??= String(process.pid));

export default defineConfig({
  testDir: 'test/browser',
  testMatch: [
    '*.test.ts',
    ...(process.env['YEPIAO_PICTURES'] ? ['manual-pictures.ts'] : []),
    ...(process.env['YEPIAO_RECORD_RELEASE'] ? ['record-release.ts'] : []),
  ],
  outputDir: `test-results/${run}`,
  preserveOutput: 'failures-only',
  forbidOnly: Boolean(process.env['CI']),
  workers: 1,
  // A long story prints its steps, so that it does not look stuck.
  reporter: [['list', { printSteps: true }], ['./test/browser/skip-reporter.ts']],
  reportSlowTests: null,
  // In CI, Playwright would otherwise fetch from the Git remote.
  captureGitInfo: { commit: false, diff: false },

  // These limits only catch a hung test, so they leave room for a slow or busy machine.
  timeout: 1_800_000,
  expect: { timeout: 30_000 },
  use: {
    actionTimeout: 30_000,
    navigationTimeout: 30_000,
    launchOptions: launchOptions(),
    screenshot: 'only-on-failure',
    trace: {
      mode: process.env['YEPIAO_BENCH'] ? 'off' : 'retain-on-failure',
      // Recording the page at every action costs about 15% more CPU time.
      snapshots: Boolean(process.env['YEPIAO_TRACE_DOM']),
      screenshots: false,
    },
  },
});
