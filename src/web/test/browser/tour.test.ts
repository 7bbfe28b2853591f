/**
 * The demo's tour, as a newcomer walks it: from the front page to the auditor's verdict. With
 * `YEPIAO_README_PICTURES=FOLDER` it keeps the README's pictures there (`npm run pictures`).
 */
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { components } from '../../src/api/types.ts';
import { subtitleOf } from '../../src/demo/subtitle-text.ts';
import { hasDemo, startDemo, TO_MAKE, type Demo } from './demo.ts';
import { Program } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, launch, open, untranslated } from './site.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 360, height: 640 };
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

  /** One of the demo's people asks for something below the poll. */
  async function act<Answer>(login: string, path: string, body?: unknown): Promise<Answer> {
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

  async function leaveThePath(): Promise<void> {
    const { items } = await act<{ items: { serial: string; state: string }[] }>('jianpiao2', '/papers/list?limit=200');
    await act('jianpiao2', '/papers/return', {
      serial: items.find(({ state }) => state === 'handed_over')?.serial,
      envelope: 'sound',
    });
    await act('zuzhang', '/voters/1/slip/void', { because: 'lost' });
    const { meeting } = await act<{ meeting: { closes: string } }>('zuzhang', '');
    await act('zuzhang', '/extend', { until: new Date(Date.parse(meeting.closes) + 2 * 86_400_000).toISOString() });
  }

  async function keepPicture(page: Page, name: string): Promise<void> {
    if (!pictures) return;
    await page.waitForLoadState('networkidle');
    await page.screenshot({ path: `${pictures}/${name}.png` });
  }

  it('has a front page whose ways are in sight, in both languages and sizes', async () => {
    for (const locale of ['zh-CN', 'en']) {
      const { page, context, complaints } = await open(browser, `${demo.origin}/`, { ...LAPTOP, locale });
      await page.locator('.tour').waitFor();
      expect(await inSight(page.locator('.ways > a, .tour .button.main'))).toBe(4);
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
      expect(await inSight(page.locator('.tour .button.main'))).toBe(1);
      expect(complaints).toEqual([]);
      await context.close();
    }
  });

  it('has a subtitle for every text of its polls', async () => {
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

  it('leads a canvasser to the doors, and from there to any other role', async () => {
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

  it('shows an owner’s home and a receipt from the switch of roles', async () => {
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
    'is walked in 25 clicks, also after an envelope, a void slip and an extension, and begins again',
    async () => {
      await leaveThePath();
      const { page, context } = await open(browser, `${demo.origin}/`, LAPTOP);
      page.setDefaultTimeout(120_000);
      let clicks = 0;
      const click = (target: Locator): Promise<void> => ((clicks += 1), target.click());
      const press = (name: string | RegExp): Promise<void> => click(page.getByRole('button', { name }));
      const goOn = (): Promise<void> => click(page.locator('.foot .button.main'));

      await page.locator('.tour').waitFor();
      await keepPicture(page, 'front');
      await press('从第 1 步开始');
      await page.getByRole('heading', { name: '这是您家的选票' }).waitFor();
      await page.setViewportSize(PHONE);
      await goOn();
      await press('帮我填上');
      await goOn();
      for (let place = 0; place < 5; place += 1) {
        await click(page.locator('button.person').nth(place));
        if (place === 2) await keepPicture(page, 'owner');
      }
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', 'Building 1 · Accountant']);
      await goOn();
      for (const item of [2, 3, 4]) {
        await page.locator('.step', { hasText: `第 ${item}` }).waitFor();
        await click(page.locator('button.answer').first());
        await goOn();
      }
      await page.getByText('还没有投出').first().waitFor();
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);
      await goOn();
      await page.getByRole('heading', { name: /已投票/ }).waitFor();

      await page.setViewportSize(LAPTOP);
      await press('当组长计票');
      await page.getByRole('button', { name: '跳到投票截止' }).waitFor();
      await keepPicture(page, 'today');
      await press('跳到投票截止');
      await press('请大家开票计票');
      await page
        .getByText(/^表决有效/)
        .first()
        .waitFor();
      await keepPicture(page, 'result');
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

      await press('当核对人验结果');
      await page.getByRole('heading', { name: '全部检查通过' }).waitFor();
      const found = page.getByText('找到了您的票，已计入结果');
      await found.waitFor();
      expect(await inSight(found)).toBe(1);
      expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
      await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

      const before = await readTour();
      const publicPage = await context.newPage();
      await publicPage.goto(`${demo.origin}/p/${before.poll}#/result`);
      await expectSubtitles(publicPage, [ELECTION, 'Ye Yiping', ...MATTERS]);
      await publicPage.close();

      await press('重新开始演示');
      await page.getByRole('button', { name: '从第 1 步开始' }).waitFor({ timeout: TO_MAKE });
      const after = await readTour();
      expect([before.stage, after.stage, after.poll === before.poll]).toEqual(['result', 'voting', false]);
      await context.close();
    },
    TO_MAKE,
  );

  it('has none of its shortcuts or subtitles in a service whose clock can be set', async () => {
    const program = await Program.start();
    const { page, context } = await open(browser, `${program.url}/`, { ...LAPTOP, locale: 'en' });
    await page.getByText('Test service: votes do not count').waitFor();
    await page.waitForLoadState('networkidle');
    expect(await page.locator('.tour, .demo-bar, [data-subtitle]').count()).toBe(0);
    const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    expect(loaded.filter((name) => /\/assets\/(?:start|subtitles|DemoBar)-.*\.js$/.test(name))).toEqual([
      expect.stringContaining('/start-'),
    ]);
    // The canvassers' phones download all files of their page in advance.
    const offlineWorker = await (await fetch(`${program.url}/doors-worker.js`)).text();
    expect([offlineWorker.includes('/assets/doors-'), offlineWorker.includes('subtitles')]).toEqual([true, false]);
    await context.close();
    program.stop();
  });
});
