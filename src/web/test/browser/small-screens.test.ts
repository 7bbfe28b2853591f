/** Tests a poll on phones: enlarged text, print previews, staff forms, and a trustee who is in WeChat. */
import type { Locator, Page } from '@playwright/test';
import { sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { offlinePageUrl } from './guest.ts';
import type { Program } from './program.ts';
import { open, shoot, vectorFile } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { appointTellers } from './tellers.ts';
import { likeWeChat, main, openSlip, seeTitle } from './voter.ts';
import { PHOTO, Voting } from './voting.ts';

const PHONE = { width: 375, height: 667 };

async function openPoll(program: Program): Promise<{ stage: Stage; voting: Voting }> {
  const stage = await Stage.new(program);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());

  await stage.toAnnouncement(Buffer.from(PHOTO, 'base64'));
  await voting.open();
  return { stage, voting };
}

/** The owners' pages normally use 125%. */
const doubleText = (page: Page): Promise<void> =>
  page.evaluate(() => document.documentElement.style.setProperty('font-size', '250%'));

const measure = (element: Locator): Promise<DOMRect> =>
  element.first().evaluate((found) => found.getBoundingClientRect().toJSON() as DOMRect);

/** Counts the lines that a candidate's name takes in a card. */
const countLines = (card: Locator, name: string): Promise<number> =>
  card.getByText(name).evaluate((element) => {
    const range = document.createRange();
    range.selectNodeContents(element.lastChild ?? element);
    return range.getClientRects().length;
  });

async function expectSmallFooter(page: Page, name: string): Promise<void> {
  await shoot(page, `doubled-${name}`);
  expect.soft((await measure(page.locator('.foot'))).height, name).toBeLessThan(PHONE.height / 3);
}

async function expectWholeSheet(sheet: Locator, name: string): Promise<void> {
  await expect.poll(async () => Math.round((await measure(sheet)).right)).toBe(PHONE.width);
  expect((await measure(sheet)).left).toBe(0);
  await shoot(sheet.page(), `preview-${name}`);
}

test('with text twice as large, names stay whole and the footer covers less than a third of the screen', async ({
  browser,
  program,
}) => {
  const { stage, voting } = await openPoll(program);
  const voter = await openSlip(browser, voting.slip(7), PHONE);
  const { page } = voter;
  await doubleText(page);
  await seeTitle(page, /这是您家的选票/);
  await main(page).click();
  await page.locator('#typed').fill(await program.code(OWNERS[6][2]));
  await main(page).click();

  const card = page.locator('button.person', { hasText: '王桂兰' });
  await card.click();
  for (const width of [320, PHONE.width]) {
    await page.setViewportSize({ ...PHONE, width });
    await shoot(page, `doubled-names-${width}`);
    expect.soft(await countLines(card, '王桂兰'), `${width} px`).toBe(1);
  }
  await expectSmallFooter(page, 'candidates');

  await main(page).click();
  await expectSmallFooter(page, 'unused-votes');
  await page.getByRole('button', { name: '就选这些' }).click();

  for (const item of ['2', '3']) {
    await page.locator('.step', { hasText: item }).waitFor();
    await page.locator('button.answer').first().click();
    await main(page).click();
  }
  await page.locator('.foot .more').waitFor();
  await expectSmallFooter(page, 'review');

  await page.goto(`${program.url}${stage.page}#/candidates`);
  await doubleText(page);
  expect.soft(await countLines(page.locator('main').getByRole('heading'), '王桂兰')).toBe(1);
  await shoot(page, 'doubled-public');
  await voter.context.close();
});

test('staff fields are large enough that an iPhone does not zoom, and print previews fit the screen', async ({
  browser,
  program,
}) => {
  const { stage } = await openPoll(program);
  const [teller] = await appointTellers(stage);
  const { page, close } = await sitDown(browser, program, teller, `/c/${stage.community}/p/${stage.poll}/papers`);
  await page.setViewportSize(PHONE);

  await page.getByRole('button', { name: '打印机测试页' }).click();
  await expectWholeSheet(page.locator('.sheet-paper .page'), 'test-page');
  await page.getByRole('button', { name: '关闭', exact: true }).click();

  await page.getByRole('link', { name: '选户打印' }).click();
  await page.getByRole('checkbox', { name: '全选' }).check();
  await page.getByRole('button', { name: '加票箱' }).click();
  const field = page.getByRole('textbox').first();
  expect.soft(await field.evaluate((input) => getComputedStyle(input).fontSize)).toBe('16px');

  await page.getByRole('button', { name: /^打印 \d+ 张/ }).click();
  await expectWholeSheet(page.locator('.sheet-paper body'), 'ballots');
  await close();
});

test('a trustee in WeChat is sent to another browser before being asked for the key', async ({ browser, program }) => {
  const { voting } = await openPoll(program);
  await voting.end();
  const { page, context } = await open(browser, voting.trusteeLink(), PHONE, likeWeChat);
  await page.locator('.stages [aria-current]', { hasText: '签名' }).waitFor();
  await shoot(page, 'trustee-wechat');

  expect(await page.locator('main').innerText()).toContain('微信里存不了钥匙文件');
  expect(await page.locator('main input').count()).toBe(0);
  await context.close();
});

test('a registrar in WeChat cannot start making credentials', async ({ browser }) => {
  const { page, context } = await open(browser, offlinePageUrl('credentials'), PHONE, likeWeChat);

  expect(await page.locator('main').innerText()).toContain('微信里存不了文件');
  expect(await page.locator('main input').count()).toBe(0);
  await context.close();
});

test('the preview of the verification report fits the screen', async ({ browser }) => {
  const { page, context } = await open(browser, offlinePageUrl('verify'), PHONE);
  await page.getByLabel('选择文件').setInputFiles(vectorFile('record.zip'));
  await page.getByRole('button', { name: '打印核验报告' }).click();

  await expectWholeSheet(page.locator('.report-sheet'), 'report');
  await context.close();
});
