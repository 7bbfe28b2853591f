/**
 * Measures voting on a slow phone: time to the first button, screens, taps and words. Run it manually, as described in
 * docs/reference/performance.md.
 */
import type { Browser } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { Program } from './program.ts';
import { OWNERS, Stage } from './stage.ts';
import { likeWeChat, main, openSlip, seeTitle } from './voter.ts';
import { Voting } from './voting.ts';

const PHONE = { width: 360, height: 640 };

test.describe('voting on a slow phone', { tag: '@bench' }, () => {
  test.skip(!process.env['YEPIAO_BENCH'], 'a benchmark, which needs YEPIAO_BENCH');

  let program: Program;
  let voting: Voting;

  test.beforeAll(async () => {
    program = await Program.start();
    const stage = await Stage.new(program);
    voting = new Voting(stage);
    await stage.toAnnouncement();
    await voting.open();
  });
  test.afterAll(() => {
    voting.close();
    program.stop();
  });

  /** Returns the milliseconds from the scan to the first button in five visits with an empty cache, ascending. */
  async function timeFirstButton(browser: Browser, isWeChat: boolean): Promise<number[]> {
    const times = [];
    while (times.length < 5) {
      const context = await browser.newContext({ viewport: PHONE, locale: 'zh-CN' });
      if (isWeChat) await likeWeChat(context);
      // The page reports the time itself, because polling for the button would slow it down.
      await context.addInitScript(
        "new MutationObserver(() => document.querySelector('.button.main') && console.info('button')).observe(document, { childList: true, subtree: true })",
      );
      const page = await context.newPage();
      const session = await context.newCDPSession(page);
      await session.send('Network.emulateNetworkConditions', {
        offline: false,
        latency: 150,
        downloadThroughput: 50_000,
        uploadThroughput: 50_000,
      });
      await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });
      const begun = Date.now();
      await Promise.all([
        page.waitForEvent('console', (message) => message.text() === 'button'),
        page.goto(voting.slip(8), { waitUntil: 'commit' }),
      ]);
      times.push(Date.now() - begun);
      await context.close();
    }
    return times.sort((one, other) => one - other);
  }

  test('shows the first button within 3 s', async ({ browser }) => {
    const once = await timeFirstButton(browser, false);
    const twice = await timeFirstButton(browser, true);
    console.log(`first button: ${once.join(', ')} ms; loaded twice, as in WeChat on iPhones: ${twice.join(', ')} ms`);
    expect(once[2]).toBeLessThan(3000);
  });

  test('takes 13 taps for five candidates and two proposals', async ({ browser }) => {
    const { page } = await openSlip(browser, voting.slip(8), PHONE);
    const characters: number[] = [];
    const read = async (shown: string): Promise<void> => {
      await page.locator(shown).waitFor();
      characters.push((await page.innerText('main')).match(/\p{Script=Han}/gu)?.length ?? 0);
    };

    await read('.home');
    await page.evaluate("window.taps = 0; addEventListener('click', () => (taps += 1), true)");
    await main(page).click();
    await read('#typed');
    await page.fill('#typed', await program.code(OWNERS[7][2]));
    await main(page).click();

    for (const item of [1, 2, 3]) {
      await read(`.step:has-text("第 ${item}")`);
      for (let at = 0; at < (item === 1 ? 5 : 1); at += 1)
        await page.locator('button.person, button.answer').nth(at).click();
      await main(page).click();
    }

    await read('main code');
    await main(page).click();
    await seeTitle(page, /已投票/);
    await read('.big');

    console.log(`Chinese characters on each screen: ${characters.join(', ')}`);
    expect(await page.evaluate('taps')).toBe(13);
  });
});
