/** Tests owners who have several flats, are companies, live abroad, or cast a vote that the server lost. */
import type { Browser } from '@playwright/test';
import { readCodes } from './copier.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import type { Program } from './program.ts';
import { PHONE, Reader, text } from './reader.ts';
import { axeViolations, shoot } from './site.ts';
import { idNumber, OWNERS, Stage } from './stage.ts';
import { isFitForTheOld, main, openSlip, seeTitle } from './voter.ts';
import { Voting } from './voting.ts';

let browser: Browser;
let program: Program;
let stage: Stage;
let voting: Voting;
let reader: Reader;

test.beforeEach(async ({ browser: sharedBrowser, startProgram }) => {
  browser = sharedBrowser;
  program = await startProgram();
  stage = await Stage.new(program);
  const owner = `周德海,${idNumber(8)},13900000008`;
  stage.moreFlats = `3,2,501,100.00,${owner}\n3,2,502,50.00,${owner}\n3,2,601,70.00,长春示范商贸有限公司,91990104MAN1YCM8CM,\n`;
  voting = new Voting(stage);
  onTestFinished(() => voting.close());
  reader = new Reader(browser, program.url + stage.page);
  await stage.toAnnouncement();
  await voting.open();
});

test('an owner in New York sees her three flats, their total area and the deadline in Beijing time', async () => {
  const context = await browser.newContext({
    viewport: { width: 360, height: 640 },
    locale: 'zh-CN',
    timezoneId: 'America/New_York',
  });
  const { page } = await openSlip(browser, voting.slip(8), {}, context);
  await seeTitle(page, /这是您家的选票/);
  expect(await text(page)).toMatch(/北京时间[^]*402[^]*还有：3\s栋\s2\s单元\s501\s*3\s栋\s2\s单元\s502[^]*237\.56/);
  await isFitForTheOld(page, 'three-flats');
  await page.getByRole('button', { name: '大字' }).click();
  const linesOfZone = await page.locator('.time', { hasText: '北京时间' }).evaluate(({ lastChild: words }) => {
    const range = document.createRange();
    range.selectNodeContents(words as Node);
    range.setStart(words as Node, words?.textContent?.indexOf('（') ?? 0);
    range.setEnd(words as Node, (words?.textContent?.indexOf('）') ?? 0) + 1);
    return range.getClientRects().length;
  });
  expect(linesOfZone).toBe(1);
  await context.close();
});

test('a company is asked for its licence, not for an ID card', async () => {
  const { page, context } = await openSlip(browser, voting.slip(9));
  await seeTitle(page, /这是您家的选票/);
  await main(page).click();
  await page.getByText('营业执照').waitFor();
  expect(await text(page)).not.toContain('身份证');
  await context.close();
});

test('the meeting notice labels the voting period correctly, and prints no heading without its text', async () => {
  const { items } = await program.ok<{ items: { kind: string; digest: string }[] }>(
    'GET',
    `/api/v1/public/polls/${stage.poll}/notices`,
  );
  const digest = items.find(({ kind }) => kind === 'meeting')?.digest ?? '';
  await reader.visit(`#/notices/${digest}`, PHONE, async (page) => {
    await page.getByText(/^公告上写的投票时间 .+ – /).waitFor();
    expect(await text(page)).not.toContain('公示时间');
  });

  const page = await browser.newPage();
  // Load the notice as if from a file, because its CSP would block the images that the copier draws.
  await page.setContent(
    new TextDecoder().decode(await program.bytes(`/api/v1/public/notices/${digest}/print?annexes=false`)),
  );
  expect(await readCodes(page.locator('body'), 'notice', 'copy')).toEqual([program.url + stage.page]);

  // Columns break like pages but can be measured. A heading must stay with its first line at any page height.
  const alone = await page.evaluate(() =>
    Array.from({ length: 60 }, (_, step) => {
      Object.assign(document.body.style, { height: `${400 + 10 * step}px`, columnWidth: '170mm', columnFill: 'auto' });
      return [...document.querySelectorAll('h2')].map(
        (own) => own.getBoundingClientRect().left !== own.nextElementSibling?.getClientRects()[0]?.left,
      );
    }).flat(),
  );
  expect(new Set(alone)).toEqual(new Set([false]));
  await page.close();
});

test('the English page says who withdrew, and that the questions are the Chinese originals', async () => {
  await stage.chair.signIn();
  const { items } = await stage.chair.ok<{ items: { candidates: { name: string }[] }[] }>('GET', stage.path);
  await stage.chair.change(
    'POST',
    `${stage.path}/candidates/5/strike`,
    { cause: 'withdrew', name: items[0]?.candidates[5]?.name ?? '' },
    stage.path,
  );
  await reader.visit('', PHONE, (page) => page.getByText('不能当选').first().waitFor());
  const { page, context } = await openSlip(browser, voting.slip(7), { locale: 'en-GB' });
  await main(page).click();
  await page.fill('#typed', await program.code(OWNERS[6][2]));
  await main(page).click();
  await page.locator('.struck', { hasText: 'cannot be elected' }).waitFor();
  expect(await text(page)).toContain('official ballot text is in Chinese');
  await context.close();
});

test('submitting the receipt of a lost vote tells the owner and the chair what to do next', async () => {
  const choices = [
    [0, 1, 0, 0, 0, 0, 0],
    [1, 0, 0],
    [1, 0, 0],
  ];
  const receipt = await program.lose(stage.poll, () => voting.vote(1, choices));
  const handIn = (answer: string): Promise<void> =>
    reader.visit('#/check', PHONE, async (page) => {
      await page.getByText('我有回执文件').click();
      await page.locator('textarea').fill(receipt);
      await page.getByRole('button', { name: '核对回执' }).click();
      await page.getByRole('button', { name: '交回回执' }).click();
      await page.getByText(answer).waitFor();
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'lost-receipt');
    });
  await handIn('这一票还不算数');
  await voting.vote(1, choices);
  await handIn('不用再投');

  await voting.end();
  const { page } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}`);
  await page.getByText('业主已交回 1 份回执。 可以照常计票').waitFor();
  await inspect(page, 'road-loss');
  await page.context().close();
});
