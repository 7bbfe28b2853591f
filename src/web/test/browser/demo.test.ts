/** Explores `yepiao demo`, and takes its sample vote to the result. */
import type { Page } from '@playwright/test';
import type { components } from '../../src/api/types.ts';
import { startDemo, type Demo } from './demo.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { importSource } from './import-source.ts';
import { inSight } from './sight.ts';
import { axeViolations, open, shoot, untranslated } from './site.ts';
import { launchWithHost } from './tour-server.ts';
import { PATIENTLY, Tourist } from './tourist.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 360, height: 640 };
const MAX_CLICKS = 25;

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

async function readTour(demo: Demo): Promise<{ community: string; poll: string; stage: string }> {
  return (await fetch(`${demo.origin}/api/demo/tour`, { headers: { Connection: 'close' } })).json() as ReturnType<
    typeof readTour
  >;
}

/** Sends a request as one of the demo's users. `path` is relative to the poll. */
async function requestAs<Answer>(demo: Demo, login: string, path: string, body?: unknown): Promise<Answer> {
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
  const { community, poll } = await readTour(demo);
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

async function deviateFromTour(demo: Demo): Promise<void> {
  const { items } = await requestAs<{ items: { serial: string; state: string }[] }>(
    demo,
    'jianpiao2',
    '/papers/list?state=handed_over',
  );
  await requestAs(demo, 'jianpiao2', '/papers/return', {
    serial: items.find(({ state }) => state === 'handed_over')?.serial,
    envelope: 'sound',
  });
  await requestAs(demo, 'zuzhang', '/voters/1/slip/void', { because: 'lost' });
  const { meeting } = await requestAs<{ meeting: { closes: string } }>(demo, 'zuzhang', '');
  await requestAs(demo, 'zuzhang', '/extend', {
    until: new Date(Date.parse(meeting.closes) + 2 * 86_400_000).toISOString(),
  });
}

test('shows every entry point on the front page without scrolling, in both languages and sizes', async ({
  browser,
  demo,
}) => {
  for (const locale of ['zh-CN', 'en']) {
    const { page, context, complaints } = await open(browser, `${demo.origin}/`, { ...LAPTOP, locale });
    await page.locator('.tour-votes a').first().waitFor();
    // No phone can reach this demo.
    expect(await page.innerText('.tour-slip a')).toMatch(/点这里投票|Click to vote/);
    expect(await page.innerText('.demo-front')).toContain(`IP:${new URL(demo.origin).port}`);
    await shoot(page, `demo-front-${locale}`);
    expect(await inSight(page.locator('.tour .button, .tour-slip, .tour-votes a'))).toBe(4);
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
    await shoot(page, `demo-front-phone-${locale}`);
    expect(await inSight(page.locator('.tour .button.main'))).toBe(1);
    expect(complaints).toEqual([]);
    await context.close();
  }
});

test('has an English subtitle for every text in the demo polls', async ({ demo }) => {
  const { subtitleOf } = await importSource<typeof import('../../src/demo/subtitle-text.ts')>('demo/subtitle-text.ts');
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

test('opens the canvasser’s page, and can switch from there to any other role', async ({ browser, demo }) => {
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

test('shows an owner’s home and a receipt to each visitor', async ({ browser, demo }) => {
  for (const visitor of ['first', 'second']) {
    await test.step(`the ${visitor} visitor`, async () => {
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
  }
});

test('takes the sample vote to a verified result in few clicks despite detours, then restarts', async ({
  browser,
  demo,
}) => {
  await deviateFromTour(demo);
  const { page, context } = await open(browser, `${demo.origin}/`, LAPTOP);
  const tourist = new Tourist(page, 'demo-zh');

  const link = await tourist.scanSlip();
  await page.reload();
  expect(await page.getAttribute('.tour-slip a', 'href')).toBe(link);
  await tourist.press(/开始投票/);
  await page.waitForURL(({ pathname }) => pathname === new URL(link).pathname);
  await page.setViewportSize(PHONE);
  await tourist.chooseCandidates();
  await expectSubtitles(page, [ELECTION, 'Ye Yiping', 'Building 1 · Accountant']);
  await tourist.answerProposals();
  await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);
  await tourist.cast();

  await page.setViewportSize(LAPTOP);
  await tourist.openDesk();
  await tourist.count();
  await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

  await tourist.verify();
  const found = page.getByText('找到了您的票，已计入结果');
  await found.waitFor();
  expect(await inSight(found)).toBe(1);
  expect(tourist.clicks).toBeLessThanOrEqual(MAX_CLICKS);
  await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

  const sample = await readTour(demo);
  await page.goto(`${demo.origin}/p/${sample.poll}#/result`);
  await expectSubtitles(page, [ELECTION, 'Ye Yiping', ...MATTERS]);

  await tourist.press(/换角色/);
  await tourist.press(/重新开始演示/);
  await page.getByRole('button', { name: '开始投票' }).waitFor(PATIENTLY);
  const after = await readTour(demo);
  expect([sample.stage, after.stage, sample.poll === after.poll]).toEqual(['result', 'voting', false]);
  await context.close();
});

test('lets a phone scan the slip over plain HTTP', async () => {
  // Browsers treat loopback addresses as secure. Another host name imposes the same restrictions as a real network.
  const shared = await startDemo('http://demo.test');
  onTestFinished(() => shared.stop());
  const network = await launchWithHost('demo.test', Number(new URL(shared.origin).port));

  const { page } = await open(network, 'http://demo.test/', { ...LAPTOP, locale: 'en' });
  const tourist = new Tourist(page, 'demo-en');
  expect(await page.evaluate(() => isSecureContext)).toBe(false);

  await page.getByText('Scan to vote').waitFor(PATIENTLY);

  const phone = await open(network, await tourist.scanSlip(), { ...PHONE, locale: 'en' });
  const voter = new Tourist(phone.page, 'demo-en');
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
  expect(await page.locator('.tour-part .count svg').count()).toBe(3);
});

test('shows no demo shortcuts or subtitles in an ordinary service with a test clock', async ({ browser, program }) => {
  const { page, context } = await open(browser, `${program.url}/`, { ...LAPTOP, locale: 'en' });
  await page.getByText('Test service: votes do not count').waitFor();
  await page.waitForLoadState('networkidle');
  expect(await page.locator('.tour, .demo-bar, [data-subtitle]').count()).toBe(0);
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(
    loaded.filter((name) => /\/assets\/(?:start|subtitles?|DemoBar|DemoFront|TourBar|TourFront)-.*\.js$/.test(name)),
  ).toEqual([expect.stringContaining('/start-')]);
  // The canvassers' phones download all files of their page in advance.
  const offlineWorker = await (await fetch(`${program.url}/doors-worker.js`)).text();
  expect([offlineWorker.includes('/assets/doors-'), /subtitles|TourBar/.test(offlineWorker)]).toEqual([true, false]);
  await context.close();
});
