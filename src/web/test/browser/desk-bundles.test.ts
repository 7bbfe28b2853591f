/**
 * Two tellers print ballots for 780 flats, scan the 468 that come back, and each enter them on one laptop. For a quicker
 * run, set `YEPIAO_PAPERS` to a number from 60.
 */
import type { BrowserContext, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { inspect, open, type Clerk } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import {
  chooseDoubleEntry,
  collectBodies,
  emptyBox,
  enter,
  enterFirst,
  handOver,
  printPapers,
  splitIntoBundles,
  writeCover,
} from './paper-count.ts';
import { announceInEstate, markBallot, sumBallots, toLine, type Ballot } from './paper-estate.ts';
import { connectPrinter, printSheet } from './printer.ts';
import { PASSWORD, type Person } from './program.ts';
import { inSight } from './sight.ts';
import { shoot } from './site.ts';
import { Stopwatch } from './stopwatch.ts';
import { pressButton, SCAN } from './story.ts';
import { appointTellers } from './tellers.ts';
import { Voting } from './voting.ts';

const PAPER_COUNT = Number(process.env['YEPIAO_PAPERS'] ?? 468);
const FLAT_COUNT = Math.round((PAPER_COUNT * 5) / 3);

async function signIn(tab: Page, { login }: Person): Promise<Page> {
  await tab.getByLabel('登录名').fill(login);
  await tab.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await tab.keyboard.press('Enter');
  await tab.getByRole('button', { name: /^账号：/ }).waitFor();
  return tab;
}

test.use({ serveOptions: SPRING });

test('two tellers print, scan and count paper ballots on one laptop', async ({ browser, program }) => {
  const stopwatch = new Stopwatch();
  const clerks: Clerk[] = [];
  /** Every request that the laptop makes while ballots are being entered. */
  const requests: { method: string; url: URL }[] = [];

  const { stage, stairs } = await announceInEstate(program, FLAT_COUNT);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.open();
  const [first, second] = await appointTellers(stage);
  const laptop = await startLaptop();
  const bodies = await collectBodies(laptop);

  let page: Page;
  let ballots: Ballot[];
  let covers: string[];

  async function startLaptop(): Promise<BrowserContext> {
    const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, locale: 'zh-CN' });
    await stopwatch.watch(context);
    return context;
  }

  const addressOf = (screen: string): string => `/desk#/c/${stage.community}/p/${stage.poll}/${screen}`;

  async function openScreen(context: BrowserContext, screen: string): Promise<Page> {
    const clerk = await open(browser, program, addressOf(screen), context, connectPrinter);
    clerks.push(clerk);
    return clerk.page;
  }

  async function changeSeats(teller: Person): Promise<void> {
    await page.getByRole('button', { name: /^账号：/ }).click();
    await pressButton(page, '退出');
    await signIn(page, teller);
    await page.goto(program.url + addressOf('count'));
  }

  const seeHeading = (name: string): Promise<void> => page.getByRole('heading', { name, exact: true }).waitFor();
  const lineOf = (index: number): string => toLine(ballots[index] as Ballot);
  const readDrafts = (): Promise<string[]> =>
    page.evaluate(() =>
      Object.keys(localStorage)
        .filter((name) => name.startsWith('yepiao.count.'))
        .map((name) => atob(localStorage.getItem(name) ?? '')),
    );

  async function openBundle(number: number): Promise<void> {
    await page.locator('.count-submit:focus-within').waitFor();
    for (let position = covers.length; position >= number; position -= 1) await page.keyboard.press('PageUp');
    await seeHeading(`第 ${number} 捆录完了`);
  }

  async function submitCount(): Promise<void> {
    await page.locator('button:focus', { hasText: '交上我的计票' }).waitFor();
    await page.keyboard.press('Enter');
  }

  await test.step('ballots are printed, handed out by stairwell and scanned once', async () => {
    page = await signIn(await openScreen(laptop, 'homes'), first);
    const printed = await stopwatch.measure('printing', () => printPapers(page));
    expect(printed).toHaveLength(FLAT_COUNT);
    await stopwatch.measure('hand-out', () => handOver(page, stairs));
    await page.close();

    const returned = printed.slice(0, PAPER_COUNT);
    ballots = returned.map(({ area }, index) => markBallot(Math.round(Number(area) * 100), index));
    await voting.end();
    await laptop.clearCookies();

    page = await signIn(await openScreen(laptop, 'count'), first);
    const scanner = await signIn(await openScreen(await startLaptop(), 'envelopes'), second);
    await stopwatch.measure('boxes', () =>
      emptyBox(
        page,
        scanner,
        returned.map(({ serial }) => serial),
      ),
    );
    await scanner.close();
  });

  await test.step('the first teller sees names as she types, and loses nothing to a closed tab and a restart', async () => {
    await seeHeading('第 1 捆 第 1 张');
    await chooseDoubleEntry(page);
    bodies.length = 0;
    laptop.on('request', (request) => {
      requests.push({ method: request.method(), url: new URL(request.url()) });
    });
    const lines = ballots.map(toLine);
    // The first mistake: she misses a tick on ballot 7 of bundle 2.
    lines[31] = lineOf(31).replace(/ \d\./, ' ');

    await page.keyboard.type(lineOf(0));
    expect(await page.locator('.count-echo').innerText()).toMatch(/2 王桂兰[^]*同意[^]*反对/);
    await shoot(page, 'desk-bundle-first');
    expect(await inSight(page.locator('.count-echo dd'))).toBe(3);
    await enter(page, ['', ...lines.slice(1, 12)]);
    await seeHeading('第 1 捆 第 13 张');

    await page.close();
    await program.restart();
    page = await openScreen(laptop, 'count');
    await seeHeading('第 1 捆 第 13 张');
    await enter(page, lines.slice(12, 25));
    covers = [await writeCover(page), ...(await enterFirst(page, lines.slice(25)))];

    await page.getByText('等对方交上以后，您再回来交').waitFor();
    await shoot(page, 'desk-bundle-wait');
    const drafts = await readDrafts();
    expect(drafts).toHaveLength(covers.length);
    expect(drafts.join()).not.toContain('2.3.4.5.6');
  });

  await test.step('the second teller starts from nothing, and each difference leads to its ballot', async () => {
    await changeSeats(second);
    await page.getByText(`共 ${PAPER_COUNT} 张，已录 0 张`).waitFor();

    const lines = ballots.map(toLine);
    // The other two mistakes are a wrong answer, and the area of the next ballot.
    lines[24] = lineOf(24).replace(/\d$/, '3');
    lines[52] = toLine(markBallot(ballots[53]?.area ?? 0, 52));

    for (const [index, bundle] of splitIntoBundles(lines).entries()) {
      await enter(page, [...bundle, covers[index] ?? '']);
      const differing = [25, 7, 3][index];
      if (!differing) continue;

      await seeHeading(`第 ${index + 1} 捆 第 ${differing} 张`);
      await page.getByText(`第 ${differing} 张，两人录的不一样`).waitFor();
      if (index === 1) {
        await inspect(page, 'bundle-differs');
        covers[1] = await writeCover(page);
      } else {
        await enter(page, [lineOf(index * 25 + differing - 1)]);
      }
    }

    await page.getByText('两人还不一致').waitFor();
    expect(await page.locator('.count-submit button').allInnerTexts()).toEqual(['第 2 捆']);
  });

  await test.step('the first teller corrects her entry, and the totals match an independent sum', async () => {
    await changeSeats(first);
    await openBundle(2);
    await enter(page, [covers[1] ?? '']);
    await seeHeading('第 2 捆 第 7 张');
    await enter(page, [lineOf(31)]);
    await page.getByText('第 2 捆一致。').waitFor();
    await page.getByText('都一致，谁先交都可以').waitFor();

    await changeSeats(second);
    await openBundle(2);
    await enter(page, [covers[1] ?? '']);
    await submitCount();
    await page.getByText('您已经交上').waitFor();

    await changeSeats(first);
    await submitCount();
    await page.getByText('两个人都确认了合计').waitFor();

    await stage.chair.signIn();
    const { questions } = await stage.chair.ok<Schema<'PaperTotals'>>('GET', `${stage.path}/papers/totals`);
    expect(questions).toEqual(sumBallots(ballots));
  });

  await test.step('nothing but the grand totals has left the browser', () => {
    const pile = { valid: PAPER_COUNT, void: 0, duplicate: 0, unused: 0 };
    const totals = { pile, questions: sumBallots(ballots), method: 'independent' };
    const draft = { method: 'independent', address: program.url };
    expect(bodies.map((body) => JSON.parse(body) as unknown)).toEqual([draft, draft, totals, totals]);

    const pollRequests = requests.filter(({ method, url: { pathname } }) =>
      method === 'GET' ? pathname.startsWith(`${stage.path}/papers`) : !pathname.startsWith('/api/v1/sessions'),
    );
    const routes = pollRequests.map(
      ({ method, url }) => `${method} ${url.pathname.slice(stage.path.length)}${url.search}`,
    );
    expect(new Set(routes)).toEqual(
      new Set([
        'GET /papers',
        'GET /papers/areas',
        'GET /papers/boxes',
        'GET /papers/layout',
        'POST /papers/draft',
        'POST /papers/draft-key',
        'POST /papers/tally',
      ]),
    );
    expect(requests.filter(({ url }) => /\d\.\d|\d{4}/.test(url.search))).toEqual([]);
  });

  await test.step('sealing the sheet removes both drafts', async () => {
    await pressButton(page, '打印计票单');
    await printSheet(page);
    await page.getByLabel(/上传签好字的/).setInputFiles(SCAN);
    await page.getByText('已经上传').waitFor();

    await changeSeats(second);
    for (const name of ['看上传的计票单', '看过了，封存']) await pressButton(page, name);
    await page.getByText('计票单已封存').waitFor();
    expect(await readDrafts()).toEqual([]);
    expect(clerks.flatMap(({ complaints, outside }) => [...complaints, ...outside])).toEqual([]);
  });

  await test.step('all of this took at most four actions for each paper voter', (step) => {
    step.skip(PAPER_COUNT < 468, 'in a smaller run, the sign-ins and other fixed steps would dominate');
    process.stdout.write(`${stopwatch.toString()}\n`);
    expect(stopwatch.actions / PAPER_COUNT).toBeGreaterThan(3);
    expect(stopwatch.actions / PAPER_COUNT).toBeLessThanOrEqual(4);
  });
});
