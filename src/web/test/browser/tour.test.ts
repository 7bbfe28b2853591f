/**
 * Follows both parts of the demo's tour, in both orders. Saves the README's screenshots if `YEPIAO_README_PICTURES`
 * names a folder, as it does in `npm run pictures`.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { components } from '../../src/api/types.ts';
import { subtitleOf } from '../../src/demo/subtitle-text.ts';
import { hasDemo, startDemo, TO_MAKE, type Demo } from './demo.ts';
import { Program } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, launch, open, shoot, untranslated } from './site.ts';
import { Tourist } from './tourist.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 360, height: 640 };
/** The click limit for each part of the tour. */
const MAX_CLICKS = 25;
const pictures = process.env['YEPIAO_README_PICTURES'];

type PublicPoll = components['schemas']['PublicPoll'];

/** The subtitles that a reader sees. */
const readSubtitles = (page: Page): Promise<string[]> =>
  page
    .locator('[data-subtitle]:visible')
    .evaluateAll((elements) =>
      elements.map((element) => getComputedStyle(element, '::after').content).filter((content) => content !== 'none'),
    );

/** Switches the screen to English, expects these subtitles on it, and switches back. */
async function expectSubtitles(page: Page, expected: string[]): Promise<void> {
  await page.getByRole('button', { name: 'EN English' }).click();
  await expect
    .poll(() => readSubtitles(page), { timeout: 60_000 })
    .toEqual(expect.arrayContaining(expected.map((text) => `"${text}"`)));
  await page.getByRole('button', { name: '中文' }).click();
  expect(await readSubtitles(page)).toEqual([]);
}

const ELECTION = "Elect the owners' committee";
const MATTERS = [
  "Adopt the rules of procedure for owners' meetings?",
  "Adopt the estate's house rules?",
  'Turn the central green into parking spaces?',
];

/** All Chinese strings in a JSON value. */
function findChinese(value: unknown): string[] {
  if (typeof value === 'string') return /\p{Script=Han}/u.test(value) ? [value] : [];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(findChinese) : [];
}

describe.runIf(hasDemo)('the demo', () => {
  let browser: Browser;
  let demo: Demo;

  beforeAll(async () => {
    browser = await launch();
    demo = await startDemo();
  }, TO_MAKE);
  afterAll(async () => {
    await browser.close();
    demo.stop();
  });

  async function readTour(): Promise<{ community: string; poll: string; stage: string }> {
    return (await fetch(`${demo.origin}/api/demo/tour`, { headers: { Connection: 'close' } })).json() as ReturnType<
      typeof readTour
    >;
  }

  /** Sends a request as one of the demo's users. `path` is relative to the poll. */
  async function requestAs<Answer>(login: string, path: string, body?: unknown): Promise<Answer> {
    const json = { 'Content-Type': 'application/json', Connection: 'close' };
    const session = await fetch(`${demo.origin}/api/demo/sessions`, {
      method: 'POST',
      headers: json,
      body: JSON.stringify({ login }),
    });
    const headers = {
      ...json,
      Authorization: `Bearer ${((await session.json()) as { access_token: string }).access_token}`,
    };
    const { community, poll } = await readTour();
    const address = `${demo.origin}/api/v1/communities/${community}/polls/${poll}`;
    const version = (await fetch(address, { headers })).headers.get('etag') ?? '';
    const answer = await fetch(
      address + path,
      body === undefined
        ? { headers }
        : { method: 'POST', headers: { ...headers, 'If-Match': version }, body: JSON.stringify(body) },
    );
    const text = await answer.text();
    expect(answer.ok, `${path}: ${text}`).toBe(true);
    return JSON.parse(text || 'null') as Answer;
  }

  async function deviateFromTour(): Promise<void> {
    const { items } = await requestAs<{ items: { serial: string; state: string }[] }>(
      'jianpiao2',
      '/papers/list?state=handed_over',
    );
    await requestAs('jianpiao2', '/papers/return', {
      serial: items.find(({ state }) => state === 'handed_over')?.serial,
      envelope: 'sound',
    });
    await requestAs('zuzhang', '/voters/1/slip/void', { because: 'lost' });
    const { meeting } = await requestAs<{ meeting: { closes: string } }>('zuzhang', '');
    await requestAs('zuzhang', '/extend', {
      until: new Date(Date.parse(meeting.closes) + 2 * 86_400_000).toISOString(),
    });
  }

  async function saveScreenshot(page: Page, name: string): Promise<void> {
    if (!pictures) return;
    await page.waitForLoadState('networkidle');
    await page.evaluate(() => scrollTo(0, 0));
    await page.screenshot({ path: `${pictures}/${name}.png` });
  }

  it('shows every entry point on the front page without scrolling, in both languages and sizes', async () => {
    for (const locale of ['zh-CN', 'en']) {
      const { page, context, complaints } = await open(browser, `${demo.origin}/`, { ...LAPTOP, locale });
      await page.locator('.tour-votes a').first().waitFor();
      // No phone can reach this demo.
      expect(await page.innerText('.tour-slip a')).toMatch(/点这里投票|Click to vote/);
      expect(await page.innerText('.demo-front')).toContain(`IP:${new URL(demo.origin).port}`);
      await shoot(page, `tour-front-${locale}`);
      expect(await inSight(page.locator('.tour .button, .tour-slip, .tour-votes a'))).toBe(6);
      expect(
        await page.locator('.tour').evaluate((card) => card.getBoundingClientRect().bottom),
        locale,
      ).toBeLessThanOrEqual(LAPTOP.height);
      for (const size of [LAPTOP, PHONE]) {
        await page.setViewportSize(size);
        expect([...(await axeViolations(page)), ...(await untranslated(page))]).toEqual([]);
        await page.getByRole('button', { name: /^(?:大字|Large)$/ }).click();
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(size.width);
      }
      await shoot(page, `tour-front-phone-${locale}`);
      expect(await inSight(page.locator('.tour .button.main'))).toBe(1);
      expect(complaints).toEqual([]);
      await context.close();
    }
  });

  it('has an English subtitle for every text in the demo polls', async () => {
    const read = async <Answer>(path: string): Promise<Answer> =>
      (
        await fetch(`${demo.origin}/api/v1/public/${path}`, { headers: { Connection: 'close' } })
      ).json() as Promise<Answer>;
    const listed = await read<{ items: { id: string }[] }>('polls');
    const polls = await Promise.all(listed.items.map(({ id }) => read<PublicPoll>(`polls/${id}`)));
    const texts = polls.flatMap(({ title, community_name, items }) => findChinese([title, community_name, items]));
    expect(texts).toEqual(expect.arrayContaining(['是否把中央绿地改为停车位', '退休护士长', '七成归业主']));
    expect(texts.filter((text) => subtitleOf(text) === '')).toEqual([]);
  });

  it('opens the canvasser’s page, and can switch from there to any other role', async () => {
    const { page, context } = await open(browser, `${demo.origin}/`, PHONE);
    await page.getByRole('button', { name: '换角色' }).click();
    await page.getByRole('button', { name: /^三长/ }).click();
    await page.waitForURL(/\/doors/);
    await page.getByRole('button', { name: '换角色' }).click();
    await page
      .getByRole('button', { name: /^计票人/ })
      .first()
      .waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await page
      .getByRole('button', { name: /^计票人/ })
      .first()
      .click();
    await page.getByRole('heading', { name: '今天要做的事' }).waitFor({ state: 'attached' });
    await context.close();
  });

  it.each(['first', 'second'])('shows an owner’s home and a receipt to the %s visitor', async () => {
    const { page, context } = await open(browser, `${demo.origin}/`, PHONE);
    await page.getByRole('button', { name: '换角色' }).click();
    await page.getByRole('button', { name: /^我家/ }).click();
    await page.getByText('北门的路灯一个星期不亮了').waitFor();
    expect(await page.innerText('main')).toMatch(/叶德怡[^]*投没投过，这里不显示[^]*车位[^]*我选了北门旁的空地/);
    expect([await inSight(page.getByRole('link', { name: '去投票' })), await axeViolations(page)]).toEqual([1, []]);
    await page.getByRole('link', { name: /回执$/ }).click();
    await page.getByRole('link', { name: '保存回执图片' }).waitFor();
    await context.close();
  });

  it(
    'runs from voting to nominations in few clicks despite an envelope, a voided slip and an extension, then restarts',
    async () => {
      // The pictures show the demo as a visitor finds it, without the tasks that these changes create.
      if (!pictures) await deviateFromTour();
      const { page, context } = await open(browser, `${demo.origin}/`, LAPTOP);
      const tourist = new Tourist(page, 'zh');

      const link = await tourist.scanSlip();
      await page.reload();
      expect(await page.getAttribute('.tour-slip a', 'href')).toBe(link);
      await saveScreenshot(page, 'front');
      await tourist.press(/开始投票/);
      await page.waitForURL(({ pathname }) => pathname === new URL(link).pathname);
      await page.setViewportSize(PHONE);
      await tourist.chooseCandidates();
      await saveScreenshot(page, 'owner');
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', 'Building 1 · Accountant']);
      await tourist.answerProposals();
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);
      await tourist.cast();

      await page.setViewportSize(LAPTOP);
      await tourist.openDesk();
      await saveScreenshot(page, 'today');
      await tourist.count();
      await page
        .getByText(/^表决有效/)
        .first()
        .waitFor();
      await saveScreenshot(page, 'result');
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

      await tourist.verify();
      const found = page.getByText('找到了您的票，已计入结果');
      await found.waitFor();
      expect(await inSight(found)).toBe(1);
      expect(tourist.clicks).toBeLessThanOrEqual(MAX_CLICKS);
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

      tourist.clicks = 0;
      await tourist.press(/接着试：参选/);
      await tourist.standForElection('王小明');
      expect(tourist.clicks).toBeLessThanOrEqual(MAX_CLICKS);
      await page.getByRole('button', { name: '接着试：接口' }).waitFor();

      const before = await readTour();
      await page.goto(`${demo.origin}/p/${before.poll}#/result`);
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

      await tourist.press(/换角色/);
      await tourist.press(/重新开始演示/);
      await page.getByRole('button', { name: '从登记开始' }).waitFor({ timeout: TO_MAKE });
      await page.getByRole('button', { name: '开始投票' }).waitFor();
      const after = await readTour();
      expect([before.stage, after.stage, after.poll === before.poll]).toEqual(['result', 'voting', false]);
      await context.close();
    },
    TO_MAKE,
  );

  it(
    'runs from nominations to voting in English, with a phone that scans the slip over plain HTTP',
    async ({ onTestFinished }) => {
      // Browsers treat loopback addresses as secure. Another host name imposes the same restrictions as a real network.
      const shared = await startDemo('http://demo.test');
      onTestFinished(() => shared.stop());
      const network = await launch([
        '--no-proxy-server',
        `--host-resolver-rules=MAP demo.test ${new URL(shared.origin).host}`,
      ]);
      onTestFinished(() => network.close());

      const { page } = await open(network, 'http://demo.test/', { ...LAPTOP, locale: 'en' });
      const tourist = new Tourist(page, 'en');
      expect(await page.evaluate(() => isSecureContext)).toBe(false);

      await tourist.press(/Start by registering/);
      await tourist.standForElection('Alex Smith');
      await tourist.press(/Next: the vote/);
      await page.getByText('Scan to vote').waitFor();

      const phone = await open(network, await tourist.scanSlip(), { ...PHONE, locale: 'en' });
      const voter = new Tourist(phone.page, 'en');
      await voter.chooseCandidates();
      await voter.answerProposals();
      await voter.cast();

      // The laptop notices the phone's vote by itself.
      await tourist.openDesk();
      await tourist.count();
      await tourist.verify();
      await tourist.press(/Next: the REST API/);
      await page.waitForURL(/\/api\/docs/);

      await page.goto('http://demo.test/');
      await page.locator('.tour').waitFor();
      expect(await page.locator('.tour-part .count svg').count()).toBe(6);
      expect(await page.innerText('.demo-bar')).not.toContain('Start with');
    },
    TO_MAKE,
  );

  it('shows no demo shortcuts or subtitles in an ordinary service with a test clock', async () => {
    const program = await Program.start();
    const { page, context } = await open(browser, `${program.url}/`, { ...LAPTOP, locale: 'en' });
    await page.getByText('Test service: votes do not count').waitFor();
    await page.waitForLoadState('networkidle');
    expect(await page.locator('.tour, .demo-bar, [data-subtitle]').count()).toBe(0);
    const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    expect(loaded.filter((name) => /\/assets\/(?:start|subtitles?|DemoBar|DemoFront)-.*\.js$/.test(name))).toEqual([
      expect.stringContaining('/start-'),
    ]);
    // The canvassers' phones download all files of their page in advance.
    const offlineWorker = await (await fetch(`${program.url}/doors-worker.js`)).text();
    expect([offlineWorker.includes('/assets/doors-'), offlineWorker.includes('subtitles')]).toEqual([true, false]);
    await context.close();
    program.stop();
  });
});
