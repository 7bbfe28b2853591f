/** Pages on a shared phone, with links from chat apps, with a wrong clock and without a signal. */
import type { Browser, Page } from '@playwright/test';
import { sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { Program } from './program.ts';
import { axeViolations, shoot } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { castIt, chooseAll, main, openSlip, seeTitle, type Voter } from './voter.ts';
import { Voting } from './voting.ts';

const DAY = 86_400_000;
const PHONE = { width: 360, height: 640 };

let browser: Browser;
let program: Program;
let stage: Stage;
let voting: Voting;

test.beforeAll(async ({ browser: sharedBrowser }) => {
  browser = sharedBrowser;
  program = await Program.start();
  stage = await Stage.new(program);
  voting = new Voting(stage);
  await stage.toAnnouncement();
  await voting.open();
  await stage.chair.signIn();
});
test.afterAll(() => {
  voting?.close();
  program?.stop();
});

const visit = (link: string, before?: (page: Page) => Promise<void>): Promise<Voter> =>
  openSlip(browser, link, PHONE, undefined, before);

async function fillInBallot(voter: Voter, phone: string): Promise<void> {
  const { page } = voter;
  await seeTitle(page, /这是您家的选票/);

  const sent = await program.codes(phone);
  await main(page).click();
  await page.locator('#typed').fill(await program.code(phone, sent));
  await main(page).click();
  await chooseAll(voter);
}

async function block(page: Page, files = /\/assets\//): Promise<void> {
  await page.route(files, (route) => route.abort());
}

/** Waits for the offer to reload, restores the connection, and takes the offer. */
async function recover(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: '重新打开' });
  await button.waitFor();
  await page.unrouteAll();
  await Promise.all([page.waitForEvent('domcontentloaded'), button.click()]);
}

test("a second slip in the same tab casts its own flat's ballot", async () => {
  const voter = await visit(voting.slip(1));
  const { page } = voter;
  await fillInBallot(voter, OWNERS[0][2]);

  await page.goto(voting.slip(2));
  await page.locator('.home', { hasText: '102' }).waitFor();
  expect(await page.innerText('main')).not.toContain('您的选择还在');

  await fillInBallot(voter, OWNERS[1][2]);
  expect(await page.innerText('main')).toContain('单元 102');
  await shoot(page, 'second-slip-review');

  await castIt(voter);
  await page.reload();
  await page.getByText('单元 102').waitFor();
  await shoot(page, 'second-slip-done');

  // A link that was cut off must not show the previous owner's receipt.
  await page.goto(voting.slip(3).slice(0, -12));
  await seeTitle(page, /请扫描通知单/);

  await page.goto(voting.slip(1));
  await seeTitle(page, /这是您家的选票/);
  await page.goto(voting.slip(2));
  await seeTitle(page, /您已经投过票了/);
});

for (const appended of ['。', '?from=groupmessage']) {
  test(`links open with ${appended} appended`, async () => {
    const { page } = await visit(voting.slip(3) + appended);
    await seeTitle(page, /这是您家的选票/);

    const invitation = await stage.chair.ok<{ link: string }>(
      'POST',
      `/api/v1/communities/${stage.community}/invitations`,
      { body: { role: 'member' } },
    );
    const targets = [
      [invitation.link, page.getByLabel('登录名')],
      [voting.trusteeLink(), page.getByText('街道赵书记')],
      [`${program.url}${stage.page}#/candidates`, page.getByText('丁建国')],
      [`${program.url}/e/${stage.community}`, page.locator('a[href="#/board"]')],
    ] as const;
    for (const [link, content] of targets) {
      await page.goto(link + appended);
      await content.first().waitFor();
    }
  });
}

test('the public pages offer a reload when a screen fails to load', async () => {
  for (const [path, screen, content] of [
    [stage.page, '#/candidates', 'text=丁建国'],
    [`/e/${stage.community}`, '#/issues', 'a[href="#/issues/new"]'],
  ] as const) {
    const { page } = await visit(program.url + path);
    const link = page.locator(`a[href="${screen}"]`).first();
    await link.waitFor();

    await block(page);
    await link.click();
    await page.getByRole('alert').waitFor();
    if (path === stage.page) {
      expect(await axeViolations(page)).toEqual([]);
      await shoot(page, 'load-failed');
    }

    await recover(page);
    await page.locator(content).first().waitFor();
  }
});

test('the staff console reloads into the screen that failed to load', async () => {
  const { page } = await sitDown(browser, program, stage.chair);
  const link = page.getByRole('link', { name: '业主名册' }).first();
  await link.waitFor();

  await block(page);
  await link.click();
  await expect.poll(() => page.evaluate(() => window.yepiaoFragment ?? '')).toContain('/roll');
  await shoot(page, 'load-failed-desk');
  await recover(page);

  await page.locator('.page-title', { hasText: '业主名册' }).waitFor();
});

for (const [name, files] of [
  ['script', /\/assets\/vote-.*\.js$/],
  ['cryptography', /\/assets\/(?:sealer|engine)-/],
] as const) {
  test(`a slip survives the reload when the voting page's ${name} fails to load`, async () => {
    const { page } = await visit(voting.slip(4), (blank) => block(blank, files));
    await recover(page);

    await seeTitle(page, /这是您家的选票/);
    expect(page.url()).not.toContain('#');
  });
}

test('the countdown is the same on a phone that is ten days ahead', async () => {
  const now = await program.now();

  async function readCountdown(phoneTime: number): Promise<string> {
    const { page } = await visit(program.url + stage.page, async (blank) => {
      await blank.clock.install({ time: phoneTime });
      // Respond as a service without a test clock would.
      await blank.route('**/api/**', async (route) => {
        const response = await route.fetch();
        const headers = response.headers();
        delete headers['yepiao-test-clock'];
        await route.fulfill({ response, headers: { ...headers, date: new Date(now).toUTCString() } });
      });
    });

    const countdown = await page
      .getByText(/还[剩有]\s*\d+\s*天/)
      .first()
      .innerText();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    return countdown;
  }

  expect(await readCountdown(now + 10 * DAY)).toBe(await readCountdown(now));
});
