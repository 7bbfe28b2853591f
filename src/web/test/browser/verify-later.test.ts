/** The auditor's page and a head of the log that was signed after the record was made: it fetches what the log says since, and judges by it. */
import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { Browser, Page, Route } from '@playwright/test';
import { base64, utf8 } from '../../src/crypto/bytes.ts';
import { leafHash, rootOf } from '../../src/crypto/log/merkle.ts';
import { fileLines, fileText } from '../record-files.ts';
import { note, noteKey } from '../signed.ts';
import { expect, test } from './fixtures.ts';
import { axeViolations, open, serve, shoot, singleFile, vectorFile } from './site.ts';

const record = new Uint8Array(readFileSync(vectorFile('record.zip')));
const leaves = fileLines(record, 'log.jsonl');
const { origin, uuid } = JSON.parse(fileText(record, 'opening.json')) as { origin: string; uuid: string };
const { time } = JSON.parse(leaves[leaves.length - 1] as string) as { time: number };

/** What the log got since: that a notice was posted. */
const since = (index: number, digit = '1'): string => JSON.stringify({ index, nonce: '0'.repeat(32), sha256: digit.repeat(64), time: time + 1000, type: 'notice' });
const [first, second] = [since(leaves.length), since(leaves.length + 1)];
/** A head, signed with the log's key: 32 bytes 1. */
const head = (all: readonly string[]): Buffer =>
  Buffer.from(note(noteKey(origin, 1), 1, `${origin}\n${all.length}\n${base64(rootOf(all.map((own) => leafHash(utf8(own)))))}\n`));
const page = (...entries: readonly string[]): string => JSON.stringify({ items: entries.map((entry) => ({ index: (JSON.parse(entry) as { index: number }).index, hash: '', entry })) });

let browser: Browser;
let site: { server: Server; origin: string; asked: string[] };

test.beforeAll(async ({ browser: sharedBrowser }) => {
  browser = sharedBrowser;
  site = await serve(new Map([[`/api/v1/public/polls/${uuid}/record`, record]]));
});
test.afterAll(async () => {
  site?.server.close();
});

const kept = (tab: Page) => tab.locator('.kept');
const pick = (tab: Page, name: string, buffer: Buffer): Promise<void> => kept(tab).locator('input[type=file]').setInputFiles([{ name, mimeType: 'text/plain', buffer }]);
/** Where the entries from one on are asked for. */
const from = (url: string): number => Number((JSON.parse(Buffer.from(new URL(url).searchParams.get('cursor') ?? '', 'base64url').toString()) as [string])[0]);

/** Opens the service's record, with what the service says of its log; gives what was asked of it. */
async function audited(answer: (start: number) => string | undefined, atFirst = page()): Promise<{ tab: Page; asked: number[]; end: () => Promise<void> }> {
  const asked: number[] = [];
  let isOpening = true;
  const { page: tab, context, complaints } = await open(browser, `${site.origin}/verify?poll=${uuid}`, { width: 390 }, async (own) => {
    await own.route(`**/api/v1/public/polls/${uuid}/log/entries?*`, (route: Route) => {
      const start = from(route.request().url());
      asked.push(start);
      const body = isOpening ? atFirst : answer(start);
      return body === undefined ? route.fulfill({ status: 404 }) : route.fulfill({ contentType: 'application/json', body });
    });
  });
  await tab.locator('.conclusion').waitFor({ timeout: 120_000 });
  // The page looks once for doubts that arose after the count.
  expect(asked.splice(0)).toEqual([leaves.length]);
  isOpening = false;
  const end = async (): Promise<void> => {
    expect(complaints).toEqual([]);
    await context.close();
  };
  return { tab, asked, end };
}

test('fetches the entries since, page by page, and finds that the log only grew', async () => {
  const pages = new Map([[leaves.length, page(first)], [leaves.length + 1, page(second)]]);
  const { tab, asked, end } = await audited((start) => pages.get(start));
  await pick(tab, 'checkpoint.txt', head([...leaves, first, second]));
  await kept(tab).locator('li.passed').waitFor();
  expect(await kept(tab).locator('li').innerText()).toContain('档案做好以后又记了 2 条');
  expect(asked).toEqual([leaves.length, leaves.length + 1]);
  expect(await tab.locator('.band.passed').count()).toBe(2);
  expect(await axeViolations(tab)).toEqual([]);
  await shoot(tab, 'later-good-390');
  // What was fetched is known now: an older head needs nothing more.
  await pick(tab, 'older.txt', head([...leaves, first]));
  await kept(tab).locator('li').nth(1).waitFor();
  expect([await kept(tab).locator('li.passed').count(), asked.length]).toEqual([2, 2]);
  await end();
});

test('gives no green tick if the staff have admitted a miscount since the count', async () => {
  const reason = 'yepiao/disclosure/v1 {"corrections":0,"doubts":{},"miscount":true,"periods":[]}';
  const admitted = JSON.stringify({ index: leaves.length, nonce: '0'.repeat(32), reason, state: 'published', time, type: 'state' });
  const { tab, end } = await audited(() => undefined, page(admitted));

  const verdict = await tab.locator('.verdict.open').innerText();
  expect(verdict).toContain('结果有疑问');
  expect(verdict).not.toContain('表决有效');
  expect(await tab.locator('main .warnings').first().innerText()).toContain('纸质选票数错了');
  expect(await tab.locator('.band.passed').count()).toBe(0);
  expect(await axeViolations(tab)).toEqual([]);
  await shoot(tab, 'later-miscount-390');
  await end();
});

test('says so if the entries since the count cannot be read', async () => {
  const { tab, end } = await audited(() => undefined, '{}');
  expect(await tab.getByRole('alert').innerText()).toContain('没能核对计票以后的公开记录');
  await end();
});

test('refutes a service that shows another log than was signed', async () => {
  const { tab, asked, end } = await audited((start) => (start === leaves.length ? page(since(leaves.length, '2')) : undefined));
  await pick(tab, 'checkpoint.txt', head([...leaves, first]));
  await kept(tab).locator('li.failed').waitFor();
  expect(asked).toEqual([leaves.length]);
  expect(await tab.locator('.conclusion').innerText()).toContain('两者至少有一份是假的');
  expect(await tab.locator('.band.passed').count()).toBe(0);
  await end();
});

test('says of a service that does not show them that nothing is compared yet, and where to fetch them by hand', async () => {
  const { tab, end } = await audited(() => undefined);
  await pick(tab, 'checkpoint.txt', head([...leaves, first]));
  await kept(tab).locator('li.impossible').waitFor();
  const words = await kept(tab).locator('li').innerText();
  expect(words).toContain('无法检查');
  expect(words).toMatch(/\/api\/v1\/public\/polls\/\w+\/log\/entries\?limit=200&cursor=/);
  // Not compared is no accusation.
  expect(await tab.locator('.conclusion').innerText()).toContain('还没有比对');
  expect(await tab.locator('.conclusion').innerText()).not.toContain('是假的');
  expect(await axeViolations(tab)).toEqual([]);
  await shoot(tab, 'later-missing-390');
  // Somebody brings them as a file.
  await pick(tab, 'entries.json', Buffer.from(page(first)));
  await kept(tab).locator('li.passed').waitFor();
  expect(await tab.locator('.band.passed').count()).toBe(2);
  await end();
});

test('from the disk, without a network, takes them from a file', async () => {
  const { page: tab, context, complaints } = await open(browser, singleFile, { width: 390 });
  await context.setOffline(true);
  await tab.locator('input[type=file]').first().setInputFiles([{ name: 'record.zip', mimeType: 'application/zip', buffer: Buffer.from(record) }]);
  await tab.locator('.conclusion').waitFor({ timeout: 120_000 });
  await pick(tab, 'checkpoint.txt', head([...leaves, first]));
  await kept(tab).locator('li.impossible').waitFor();
  await pick(tab, 'entries.json', Buffer.from(page(first)));
  await kept(tab).locator('li.passed').waitFor();
  expect(complaints.filter((own) => !/Failed to (?:load|fetch)|Not allowed|CORS|file:/.test(own))).toEqual([]);
  await context.close();
});
