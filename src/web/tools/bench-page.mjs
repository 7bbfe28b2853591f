/**
 * Measures how long the auditor's page takes to verify a record in a real browser: `npm run bench-page --prefix src/web
 * -- RECORD…`. It reports wall time and the CPU time of all browser processes (Linux), because wall time is unreliable
 * on a busy machine. Set BESIDE=FILE to compare with another `yepiao-verify.html`.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';

const built = new URL('../dist/yepiao-verify.html', import.meta.url);
const TICK = 10; // Milliseconds: Linux counts processor time in hundredths of a second.

const executablePath = [process.env.CHROMIUM, '/usr/bin/chromium-headless-shell', '/usr/bin/chromium'].find(
  (path) => path && existsSync(path),
);
if (!executablePath) throw new Error('there is no chromium; its path can be given as CHROMIUM');

/** Returns a process's parent and CPU time. @param {string} pid @returns {[string, number] | undefined} */
function stat(pid) {
  try {
    // The name, in parentheses, may hold spaces.
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ');
    return [String(fields[1]), (Number(fields[11]) + Number(fields[12])) * TICK];
  } catch {
    return undefined;
  }
}

/** Returns the CPU time of a process and its descendants. @param {number} root */
function totalCpuTime(root) {
  const all = new Map(
    readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map((pid) => [pid, stat(pid)]),
  );
  /** @param {string} pid @returns {boolean} */
  const isInTree = (pid) => pid === String(root) || (all.get(pid) !== undefined && isInTree(String(all.get(pid)?.[0])));
  return [...all].filter(([pid, own]) => own && isInTree(pid)).reduce((sum, [, own]) => sum + (own?.[1] ?? 0), 0);
}

/** Audits a record, prints what it took, and returns the seconds. @param {URL} page @param {string} record */
async function audit(page, record) {
  const server = await chromium.launchServer({ executablePath, chromiumSandbox: process.getuid?.() !== 0 });
  const browser = await chromium.connect(server.wsEndpoint());
  const tab = await (await browser.newContext({ locale: 'zh-CN' })).newPage();
  await tab.goto(page.href);

  const root = server.process().pid ?? 0;
  const before = totalCpuTime(root);
  const began = performance.now();
  await tab.locator('input[type=file]').first().setInputFiles(record);
  await tab.waitForFunction(() => document.querySelector('.conclusion'), null, { polling: 50, timeout: 3_600_000 });
  const clock = (performance.now() - began) / 1000;
  const processor = (totalCpuTime(root) - before) / 1000;

  const isValid = (await tab.locator('.band.failed').count()) === 0;
  const text = (await tab.locator('main').textContent()) ?? '';
  const ballots = Number(/计入 (\d+) 张/.exec(text)?.[1]);
  await browser.close();
  await server.close();

  if (!isValid) throw new Error(`${record} was refused, so its time says nothing`);
  console.log(
    `${page === built ? record : 'the other page'}: ${ballots} ballots in ${clock.toFixed(1)} s, ${(ballots / clock).toFixed(0)} a second; ` +
      `processor ${processor.toFixed(1)} s, ${((1000 * processor) / ballots).toFixed(1)} ms a ballot with all else`,
  );
  return { clock, processor };
}

const records = process.argv.slice(2);
if (records.length === 0) throw new Error('a record.zip has to be given');
for (const record of records) {
  const ours = await audit(built, record);
  if (!process.env.BESIDE) continue;
  const other = await audit(pathToFileURL(process.env.BESIDE), record);
  console.log(
    `times faster: clock ${(other.clock / ours.clock).toFixed(1)}, processor ${(other.processor / ours.processor).toFixed(1)}`,
  );
}
