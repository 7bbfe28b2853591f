/** Checks that voters can continue without losing their input after interruptions, late codes and accidental taps. */
import type { Browser, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { Program } from './program.ts';
import { OWNERS, Stage } from './stage.ts';
import {
  addressLoaded,
  castIt,
  chooseAll,
  isFitForTheOld,
  leaksNothing,
  likeWeChat,
  main,
  openSlip,
  seeTitle,
  type Voter,
} from './voter.ts';
import { Voting } from './voting.ts';

let browser: Browser;
let program: Program;
let voting: Voting;

test.beforeAll(async ({ browser: sharedBrowser }) => {
  browser = sharedBrowser;
  program = await Program.start();
  const stage = await Stage.new(program);
  voting = new Voting(stage);
  await stage.toAnnouncement();
  await voting.open();
});
test.afterAll(() => {
  voting?.close();
  program?.stop();
});

const SMALL = { width: 360, height: 640 };
const phoneOf = (owner: number): string => OWNERS[owner - 1]?.[2] ?? '';
const codeField = (page: Page) => page.locator('#typed');
const countChosen = (page: Page): Promise<number> => page.locator('[aria-pressed=true]:not(.tool)').count();

/** Opens a slip with a fake clock that advances together with the service's. */
async function openWithFakeClock(
  owner: number,
): Promise<{ voter: Voter; page: Page; passes: (seconds: number) => Promise<void> }> {
  const blank = await openSlip(browser, 'about:blank', SMALL);
  const { page } = blank;
  await page.clock.install();
  const voter = { ...blank, link: voting.slip(owner) };
  await page.goto(voter.link);
  await seeTitle(page, /这是您家的选票/);
  return {
    voter,
    page,
    passes: async (seconds) => {
      await program.wait(seconds);
      await page.clock.fastForward(seconds * 1000);
    },
  };
}

/** Identifies the owner with an SMS code and continues to the first question. */
async function identifyOwner(owner: number): Promise<Awaited<ReturnType<typeof openWithFakeClock>>> {
  const before = await program.codes(phoneOf(owner));
  const own = await openWithFakeClock(owner);
  await main(own.page).click();
  await codeField(own.page).fill(await program.code(phoneOf(owner), before));
  await main(own.page).click();
  await own.page.locator('.step').waitFor();
  return own;
}

test('a code that arrives three minutes late is accepted, even after a reload and a second request', async () => {
  const before = await program.codes(phoneOf(1));
  const { voter, page, passes } = await openWithFakeClock(1);
  await main(page).click();
  const first = await program.code(phoneOf(1), before);
  // The SMS may arrive before the page receives the response.
  await page.locator('main', { hasText: /\d+ 秒后可以再次发送验证码/ }).waitFor();
  await passes(30);
  await page.reload();
  await seeTitle(page, /这是您家的选票/);
  await main(page).click();
  // The page shows the field for the existing code, without sending a new one.
  await codeField(page).waitFor();
  expect(await page.locator('main').innerText()).toContain('139****0001');
  expect(await program.codes(phoneOf(1))).toBe(before + 1);
  await passes(40);
  await page.getByRole('button', { name: '再发一次' }).click();
  await program.code(phoneOf(1), before + 1);
  await passes(110);
  await codeField(page).fill(first);
  await main(page).click();
  await page.locator('.step').waitFor();
  await voter.context.close();
});

test('rescanning a slip shows the field for the code that was just sent', async () => {
  const before = await program.codes(phoneOf(2));
  const first = await openSlip(browser, voting.slip(2), SMALL);
  await seeTitle(first.page, /这是您家的选票/);
  await main(first.page).click();
  const code = await program.code(phoneOf(2), before);
  await first.context.close();
  const { page, context } = await openSlip(browser, voting.slip(2), SMALL);
  await seeTitle(page, /这是您家的选票/);
  await main(page).click();
  await page.locator('main', { hasText: '验证码刚才发过' }).waitFor();
  expect(await page.locator('main').innerText()).toMatch(/\d+ 秒后可以再次发送验证码/);
  await isFitForTheOld(page, 'vote-code-again');
  await codeField(page).fill(code);
  await main(page).click();
  await page.locator('.step').waitFor();
  await context.close();
});

test('a wrong code clears and refocuses the field, and five wrong codes do not prevent voting', async () => {
  const before = await program.codes(phoneOf(3));
  const { voter, page, passes } = await openWithFakeClock(3);
  await main(page).click();
  const code = await program.code(phoneOf(3), before);
  const wrong = code === '111111' ? '222222' : '111111';
  for (let tries = 0; tries < 5; tries += 1) {
    await codeField(page).pressSequentially(wrong);
    await main(page).click();
    await page.locator('[role=alert]', { hasText: '验证码不对' }).waitFor();
    await expect.poll(() => codeField(page).inputValue()).toBe('');
    expect(await codeField(page).evaluate((own) => own === document.activeElement)).toBe(true);
  }
  await codeField(page).pressSequentially(code);
  await main(page).click();
  await page.locator('[role=alert]', { hasText: '已经失效' }).waitFor();
  await passes(61);
  await page.getByRole('button', { name: '再发一次' }).click();
  await codeField(page).fill(await program.code(phoneOf(3), before + 1));
  await main(page).click();
  await page.locator('.step').waitFor();
  await voter.context.close();
});

test('choices cleared by one tap can be restored, and a double tap counts once', async () => {
  const { voter, page } = await identifyOwner(4);
  const faces = page.locator('button.person');
  await faces.first().dblclick();
  expect(await countChosen(page)).toBe(1);
  for (const index of [1, 2, 3, 4]) await faces.nth(index).click();
  expect(await countChosen(page)).toBe(5);
  const restore = page.getByRole('button', { name: '恢复刚才的选择' });
  await page.locator('button.answer').click();
  expect(await page.locator('button.person[aria-pressed=true]').count()).toBe(0);
  await isFitForTheOld(page, 'vote-restore');
  await restore.click();
  expect(await page.locator('button.person[aria-pressed=true]').count()).toBe(5);

  // Clearing the choices keeps the slip open.
  await page.getByRole('button', { name: '清除我的选择' }).click();
  expect(await countChosen(page)).toBe(0);
  await restore.click();
  expect(await countChosen(page)).toBe(5);
  await page.getByRole('button', { name: '清除我的选择' }).click();
  await page.reload();
  await seeTitle(page, /这是您家的选票/);
  await main(page).click();
  await page.locator('.step').waitFor();
  expect(await countChosen(page)).toBe(0);

  // A double tap on the review button must not trigger the cast button that replaces it.
  await chooseAll(voter);
  await page.goBack();
  await page.locator('.step').waitFor();
  await page.waitForTimeout(500);
  const box = await main(page).boundingBox();
  const x = (box?.x ?? 0) + 20;
  const y = (box?.y ?? 0) + 20;
  await page.touchscreen.tap(x, y);
  await page.touchscreen.tap(x, y);
  await seeTitle(page, /请核对/);

  // Leaving requires confirmation.
  await page.getByRole('button', { name: '离开' }).click();
  await seeTitle(page, /离开/);
  await isFitForTheOld(page, 'vote-leaving');
  await main(page).click();
  await seeTitle(page, /请核对/);
  await page.getByRole('button', { name: '离开' }).click();
  await page.getByRole('button', { name: '删掉并离开' }).click();
  await seeTitle(page, /已清除/);
  await leaksNothing(voter);
  await voter.context.close();
});

test('hours later, the page explains why it needs a new code, and shows the choices for confirmation before casting', async () => {
  const { voter, page, passes } = await identifyOwner(5);
  await chooseAll(voter);
  const before = await program.codes(phoneOf(5));
  await passes(3 * 3600);
  await main(page).click();
  await seeTitle(page, /请证明是您本人/);
  expect(await page.locator('main').innerText()).toContain('您的票还没有投出');
  await codeField(page).fill(await program.code(phoneOf(5), before));
  await main(page).click();
  await seeTitle(page, /请核对/);
  expect(await page.locator('.answerof').count()).toBe(3);
  await page.locator('main code').waitFor();
  expect(voter.requests.filter((own) => own.url().endsWith('/ballots'))).toEqual([]);
  await castIt(voter);
  await leaksNothing(voter);
  await voter.context.close();
});

test('a signed ballot that never arrived is not resent automatically after a new code', async () => {
  const { voter, page } = await identifyOwner(6);
  const before = await program.codes(phoneOf(6));
  await chooseAll(voter);
  await voter.context.setOffline(true);
  await main(page).click();
  await seeTitle(page, /网络断了/);
  await voter.context.setOffline(false);
  await program.wait(3 * 3600);
  await page.reload();
  await seeTitle(page, /请证明是您本人/);
  await codeField(page).fill(await program.code(phoneOf(6), before));
  await main(page).click();
  await seeTitle(page, /请核对/);
  expect(await page.locator('main').innerText()).toContain('还没有投出');
  await isFitForTheOld(page, 'vote-signed');
  expect(voter.requests.filter((own) => own.url().endsWith('/ballots'))).toHaveLength(1);
  await castIt(voter);
  await leaksNothing(voter);
  await voter.context.close();
});

test('in WeChat, the shared URL has no secret, a discarded page resumes, and the receipt is an image', async () => {
  const context = await browser.newContext({ viewport: SMALL, locale: 'zh-CN', hasTouch: true });
  await likeWeChat(context);
  const voter = await openSlip(browser, voting.slip(7), {}, context);
  const { page } = voter;
  await seeTitle(page, /这是您家的选票/);
  const { hash } = new URL(voter.link);
  for (const address of [await addressLoaded(page), page.url()]) expect(address).not.toContain(hash.slice(1, 10));
  expect(await page.locator('main').innerText()).toContain('不要转发这一页');
  await isFitForTheOld(page, 'vote-wechat');
  const before = await program.codes(phoneOf(7));
  await main(page).click();
  const code = await program.code(phoneOf(7), before);
  // Switching apps to read the SMS reloads the page.
  await page.reload();
  await seeTitle(page, /这是您家的选票/);
  await main(page).click();
  await codeField(page).fill(code);
  await main(page).click();
  await page.locator('.step').waitFor();
  await chooseAll(voter);
  await castIt(voter);
  await main(page).click();
  await page.locator('.receipt img').waitFor();
  await leaksNothing(voter);
  await context.close();

  // Rescanning the slip still shows the ballot's tracker.
  const again = await openSlip(browser, voting.slip(7), SMALL);
  await seeTitle(again.page, /您已经投过票了/);
  expect((await again.page.locator('main code').textContent())?.replace(/\s/g, '')).toHaveLength(43);
  expect(await again.page.locator('.short-code').innerText()).toMatch(/^\w{4}-\w{4}-\w{4}$/);
  expect(await again.page.locator('main').innerText()).toContain('家里人');
  await again.context.close();
});

test('an owner can vote in WeChat on a slow phone, despite a discarded page and a late code', async () => {
  const context = await browser.newContext({ viewport: SMALL, locale: 'zh-CN', hasTouch: true });
  await likeWeChat(context);
  let taps = 0;
  await context.exposeFunction('countTap', () => (taps += 1));
  await context.addInitScript("addEventListener('click', () => countTap(), true)");

  const before = await program.codes(phoneOf(8));
  const voter = await openSlip(browser, voting.slip(8), {}, context, async (page) => {
    const session = await context.newCDPSession(page);
    await session.send('Network.emulateNetworkConditions', {
      offline: false,
      latency: 150,
      downloadThroughput: 50_000,
      uploadThroughput: 50_000,
    });
    await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });
  });
  const { page } = voter;

  await page.waitForFunction(() => document.querySelector('.button.main'), undefined, { polling: 100 });
  await main(page).click();
  const code = await program.code(phoneOf(8), before);

  await program.wait(180);
  await page.reload();
  await seeTitle(page, /这是您家的选票/);
  await main(page).click();
  await codeField(page).fill(code);
  await main(page).click();
  await page.locator('.step').waitFor();

  let items = 0;
  await chooseAll(voter, () => Promise.resolve(void (items += 1)));
  await castIt(voter);

  // The five taps are start, restart, confirm the code, accept unused votes and cast. Each item adds a choice and Next.
  expect(taps).toBe(5 + 2 * items);
  await leaksNothing(voter);
  await context.close();
});
