/** Finds the system's Chromium, so that Playwright never has to download a browser. */
import { existsSync } from 'node:fs';
import type { LaunchOptions } from '@playwright/test';

/** The headless shell opens a page in half the time, because it draws no toolbar. */
const PATHS = [
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];

/** Keeps the browser from contacting other hosts. */
const QUIET = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/**
 * Most pages live for a second or two, so optimising their scripts and collecting garbage on threads costs more than it
 * saves. Benchmarks measure the browser as people have it.
 */
const SHORT_LIVED = process.env['YEPIAO_BENCH']
  ? []
  : ['--js-flags=--min-semi-space-size=16 --single-threaded-gc --no-maglev --invocation-count-for-turbofan=60000'];

export function launchOptions(flags: readonly string[] = []): LaunchOptions {
  const executablePath = process.env['CHROMIUM'] || PATHS.find((path) => existsSync(path));
  if (!executablePath) throw new Error('Chromium was not found. Install it, or set CHROMIUM to its path.');

  // Chromium has no sandbox when it runs as root. The tests open only our own pages.
  return { executablePath, chromiumSandbox: process.getuid?.() !== 0, args: [...QUIET, ...SHORT_LIVED, ...flags] };
}
