/** The chair leads a poll from the announcement to the voting: trustees, voters, opening, slips. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { sitDown, violations, type Clerk } from './desk.ts';
import { Guest, invite } from './guest.ts';
import { Program } from './program.ts';
import { launch } from './site.ts';
import { OWNERS, Stage } from './stage.ts';

let browser: Browser;
let program: Program;
let stage: Stage;
let clerk: Clerk;
const folder = mkdtempSync(join(tmpdir(), 'yepiao-opening-'));

beforeAll(async () => {
  [browser, program] = await Promise.all([launch(), Program.start()]);
  stage = await Stage.new(program);
  await stage.toAnnouncement();
  clerk = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/opening`);
});
afterAll(async () => {
  await browser.close();
  program.stop();
  rmSync(folder, { recursive: true, force: true });
});

const shot = async (page: Page, name: string): Promise<void> => void (process.env['SHOTS'] && (await page.screenshot({ path: `${process.env['SHOTS']}-${name}.png`, fullPage: true })));

/** A trustee follows the link in what the desk tells the chair to send, and makes a key. */
async function does(page: Page, name: string): Promise<void> {
  const trustee = await Guest.come(browser, await invite(page, name), folder);
  await trustee.makeKey();
  await trustee.leave();
  await page.reload();
}

it('names trustees, of whom two of three are enough', async () => {
  const { page } = clerk;
  await page.getByRole('heading', { name: '指定计票受托人' }).waitFor();
  await shot(page, 'a');
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: '指定受托人' }).click();
  for (const [index, name] of ['街道办', '居委会', '业主代表'].entries()) await page.getByLabel(`受托人 ${index + 1}`, { exact: true }).fill(name);
  await shot(page, 'b');
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: '指定这些人' }).click();
  await page.getByText('请打电话给：街道办、居委会、业主代表').waitFor();
  await does(page, '居委会');
  await page.getByText('请打电话给：街道办、业主代表').waitFor();
  await shot(page, 'c');
  expect(await violations(page)).toEqual([]);
});

it('names somebody else instead, who has a key of their own', async () => {
  const { page } = clerk;
  await page.getByRole('button', { name: '重新指定' }).click();
  await page.getByLabel('受托人 1', { exact: true }).fill('赵书记');
  await page.getByRole('button', { name: '指定这些人' }).click();
  await page.getByText('请打电话给：赵书记').waitFor();
  // After a reload the desk no longer knows the link, and offers a new one.
  await page.reload();
  await does(page, '赵书记');
  await page.getByText('钥匙做好了').waitFor();
  const { list } = await stage.chair.ok<{ list: string }>('GET', `${stage.path}/trustees`);
  expect(list).toContain('赵书记');
});

it('freezes the voters and prepares the opening', async () => {
  const { page } = clerk;
  await page.getByRole('button', { name: '冻结名册' }).click();
  await page.getByLabel(/^本系统/).check();
  await page.getByLabel(/业主为什么同意/).fill('8月1日会议通过');
  await shot(page, 'd');
  await page.getByRole('dialog').getByRole('button', { name: '冻结名册' }).click();
  await page.getByText(`${OWNERS.length} 位业主可以投票`).waitFor();
  await page.getByRole('button', { name: '定稿' }).click();
  await shot(page, 'e');
  expect(await violations(page)).toEqual([]);
  await page.getByRole('dialog').getByRole('button', { name: '定稿' }).click();
  // Nobody has photographed the notice yet.
  await page.getByText('还有别的事会拦住投票开始').waitFor();
  const { due } = await stage.chair.ok<{ due: unknown[] }>('GET', `${stage.path}/opening`);
  expect(due).toHaveLength(1);
  await shot(page, 'f');
});

it('shows the slips as they are printed', async () => {
  const { page, complaints, outside, close } = clerk;
  await page.getByRole('button', { name: '打印票单' }).click();
  await page.getByText('先试印一张').first().waitFor();
  await shot(page, 'g');
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: '打印 3栋2单元' }).click();
  await page.getByText('请先看一遍').waitFor();
  expect(await page.locator('article.slip').count()).toBe(OWNERS.length);
  // Four fill a page, and nothing of them runs over its edge.
  const heights = await page.locator('article.slip').evaluateAll((all) => all.map((own) => Math.round((own.getBoundingClientRect().height / 96) * 25.4)));
  expect(new Set(heights)).toEqual(new Set([74]));
  await shot(page, 'h');
  expect(await violations(page)).toEqual([]);
  const pdf = await page.pdf({ preferCSSPageSize: true });
  if (process.env['SHOTS']) writeFileSync(`${process.env['SHOTS']}.pdf`, pdf);
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);
  await page.getByRole('button', { name: '关闭' }).click();
  await page.getByRole('heading', { name: '打印票单' }).waitFor();
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});
