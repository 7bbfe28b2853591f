/** Tests the verifier page with inputs other than the original record file. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { toLinkParameter } from '../../src/audit/evidence/notes.ts';
import { sourceOf } from '../../src/audit/input.ts';
import { limitOf } from '../../src/audit/record/files.ts';
import { Container } from '../../src/audit/zip/container.ts';
import { hex, utf8 } from '../../src/crypto/bytes.ts';
import { readKeptNote } from '../../src/audit/evidence/kept.ts';
import { unpack } from '../unpack.ts';
import { decodeZip, EVIDENCE, type EvidenceCase } from '../evidence-vectors.ts';
import { expect, test } from './fixtures.ts';
import { printReport } from './report.ts';
import { axeViolations, open, serve, shoot, vectorFile } from './site.ts';

const record = new Uint8Array(readFileSync(vectorFile('record.zip')));
const documents = new Map<string, Uint8Array>();
const replaced = EVIDENCE.cases.find(({ name }) => name === 'phone votes replaced by the staff') as EvidenceCase;

let browser: Browser;
let site: Awaited<ReturnType<typeof serve>>;
let folder: string;
let poll: string;

function publish(path: string, body: object): void {
  documents.set(`/api/v1/public/${path}`, utf8(JSON.stringify(body)));
}

const visit = (path = '/verify'): ReturnType<typeof open> =>
  open(browser, site.origin + path, { width: 1366, height: 768 });

const choose = (page: Page, bytes: Uint8Array): Promise<void> =>
  page.locator('input[type=file]').setInputFiles({ name: 'file', mimeType: 'text/plain', buffer: Buffer.from(bytes) });

test.beforeAll(async ({ browser: sharedBrowser }) => {
  folder = mkdtempSync(join(tmpdir(), 'yepiao-record-'));
  const container = Container.open(sourceOf(record), limitOf);
  for (const name of container.names) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), container.stream(name)?.takeAll() ?? '');
  }

  poll = (JSON.parse(readFileSync(join(folder, 'opening.json'), 'utf8')) as { uuid: string }).uuid;
  documents.set(`/api/v1/public/polls/${poll}/record`, record);
  publish('polls', {
    items: [
      { id: 'running', title: '还在投票', state: 'open', community_name: '湖光小区' },
      { id: poll, title: '首次业主大会', state: 'published', community_name: '湖光小区' },
    ],
  });

  browser = sharedBrowser;
  site = await serve(documents);
});

test.afterAll(() => {
  site.server.close();
  rmSync(folder, { recursive: true });
});

test('lists the published results, and does not report another poll’s receipt as forged', async () => {
  const { page, context } = await visit();
  const link = page.locator('.published').getByRole('link');
  expect(await link.innerText()).toContain('首次业主大会');
  expect(await axeViolations(page)).toEqual([]);
  await shoot(page, 'published-results');

  await link.click();
  expect(await page.locator('.verdict.passed + .warnings').innerText()).toContain('投票历时');
  await expect(page.getByText('有 1 张选票被工作人员作废').first()).toBeVisible();

  await choose(page, unpack('../released/77508635/poll.tar.zst').get('receipt') as Uint8Array);
  expect(await page.locator('.verdict.open').innerText()).toContain('另一次表决');
  expect(await page.innerText('main')).not.toMatch(/是假的|档案里没有您的票/);
  await shoot(page, 'other-poll');
  await context.close();
});

test('explains that a certificate alone cannot be verified, and verifies a folder or a pasted URL', async () => {
  const { page, context, complaints } = await visit();
  const chooser = page.waitForEvent('filechooser');

  await choose(page, readFileSync(join(folder, 'certificate.jws')));
  const advice = await page.getByRole('alert').innerText();
  expect(advice).toContain('不能重算');
  expect(await page.locator('.verdict').count()).toBe(0);

  await page.getByRole('button', { name: '选择文件夹' }).click();
  await (await chooser).setFiles(folder);
  await page.locator('.verdict.passed').waitFor();
  const [resultCode = 'none'] = /[0-9a-f]{8}(?: [0-9a-f]{8}){3}/.exec(advice) ?? [];
  expect(await printReport(page, 'folder')).toContain(resultCode);
  await expect(page.locator('details', { hasText: '这是哪次表决' })).toContainText(resultCode);

  await page.getByRole('button', { name: '核对另一个文件' }).click();
  await page.getByLabel('表决的网址').fill(resultCode);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('校验码不用输入');

  await page.getByLabel('表决的网址').fill(`${site.origin}/p/${poll}#/result`);
  await page.keyboard.press('Enter');
  await page.locator('.verdict.passed').waitFor();
  expect(complaints).toEqual([]);
  await context.close();
});

test('shows no green tick for a replaced receipt, or for a vote decided by replaced responses', async () => {
  const receipt = readKeptNote(replaced.kept[0]?.text ?? '');
  if (receipt?.kind !== 'receipt') throw new Error('The vector has no receipt');
  publish('communities/lakeside/board/checkpoint', { key: EVIDENCE.key });
  publish('communities/lakeside/receipt-status', {
    state: 'open',
    opening: hex(receipt.opening),
    line: hex(receipt.hash),
    is_replaced: true,
    restores: [],
  });

  const { page, context } = await visit(`/verify#${toLinkParameter(receipt.note)}`);
  expect(await page.locator('.verdict.open').innerText()).toContain('现在不计入');

  await page.getByRole('button', { name: '核对另一个文件' }).click();
  await choose(page, decodeZip(replaced));
  const facts = /取决于工作人员的改动[^]*结果是“[^]*有 3 户的手机答复被工作人员的登记取代/;
  expect(await page.locator('.verdict.open').innerText()).toMatch(facts);
  await shoot(page, 'replaced-votes');
  expect(await printReport(page, 'replaced-votes')).toMatch(facts);
  await context.close();
});
