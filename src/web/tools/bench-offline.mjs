/**
 * Time and memory of the registrar's and the trustee's page, opened from the disk in Chromium (Linux), after
 * `npm run build`:
 *
 *     node tools/bench-offline.mjs credentials VOTERS
 *     node tools/bench-offline.mjs trustee RECORD KEY PASSPHRASE
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';

const [name, input, key, passphrase = 'only a measurement'] = process.argv.slice(2);
if (!input) throw new Error('credentials VOTERS, or trustee RECORD KEY PASSPHRASE');
const folder = mkdtempSync(join(tmpdir(), 'yepiao-bench-'));
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  chromiumSandbox: process.getuid?.() !== 0,
});
const page = await browser.newPage({ locale: 'en' });
const system = await browser.newBrowserCDPSession();
page.setDefaultTimeout(0);
await page.goto(new URL(`../dist/yepiao-${name}.html`, import.meta.url).href);

/** Prints the processor time of the tab with its workers, and its peak memory so far. */
async function measure(what, work) {
  const tabs = async () =>
    (await system.send('SystemInfo.getProcessInfo')).processInfo.filter(({ type }) => type === 'renderer');
  const spent = (all) => all.reduce((sum, { cpuTime }) => sum + cpuTime, 0);

  const before = await tabs();
  const began = Date.now();
  await Promise.race([
    work(),
    page
      .getByRole('alert')
      .innerText()
      .then((text) => Promise.reject(new Error(text))),
  ]);

  const after = await tabs();
  const peak = Math.max(
    ...after.map(({ id }) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1])),
  );
  console.log(
    `${what}: ${(spent(after) - spent(before)).toFixed(1)} s of processor, ${Math.round((Date.now() - began) / 1000)} s by the clock, ${peak >> 10} MiB`,
  );
}

const press = (label) => page.getByRole('button', { name: label }).first().click();
const pick = (label, path) => page.getByLabel(label).setInputFiles(path);
async function save(file) {
  const [saved] = await Promise.all([page.waitForEvent('download'), press(`Save ${file}`)]);
  return saved.path();
}
async function unlock(button) {
  await page.getByLabel('Passphrase').waitFor();
  for (const field of await page.locator('[type=password]').all()) await field.fill(passphrase);
  await press(button);
}

/** Seven digits and their check character, as in src/vote/serial.ts. */
function serialOf(number) {
  const digits = [...String(number).padStart(7, '0')].map(Number);
  const check = [...digits, 0].reduce((all, digit) => (all & 16 ? (all << 1) ^ 0b100101 : all << 1) ^ digit, 0);
  return digits.join('') + '0123456789ABCDEFGHJKMNPQRSTVWXYZ'[check];
}

async function credentials() {
  const uuid = '2u7ms3ENMoqM4QLuhWD1Ac';
  const voter = (_, at) => ({
    name: '王**',
    room: `${at >> 7}-${(at >> 5) & 3}-${at & 31}`,
    serial: serialOf(at),
    voter: `v${at}`,
    weight: { area: 8910, people: 1 },
  });
  const voters = Array.from({ length: Number(input) }, voter);
  writeFileSync(
    join(folder, 'voters.json'),
    JSON.stringify({ format: 'yepiao/voters/v1', uuid, voters, weborigin: 'https://vote.example' }),
  );

  await measure('from voters.json to points.json', async () => {
    await pick('First time', join(folder, 'voters.json'));
    await page.getByLabel('The address').fill('vote.example');
    await press('Compare');
    await press('They match the notice');
    await unlock('Create');
    await pick('Choose the file', await save('credentials.age'));
    await unlock('Open');
    await save('points.json');
  });

  await measure('sorting, and the first print job on the screen', async () => {
    await press('print the slips');
    for (const label of ['Community name', 'Voting closes']) await page.getByLabel(label).fill(label);
    await press('Print');
    await page.locator('.slip').last().waitFor();
  });
}

async function trustee() {
  await measure('opening the key', async () => {
    await pick('Add files', key);
    await unlock('Open the key');
    await page.getByText('The key is ready').waitFor();
  });
  await measure('checking the record', async () => {
    await pick('Add files', input);
    await page.getByText('The record is verified').waitFor();
  });
}

try {
  await { credentials, trustee }[name]();
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
