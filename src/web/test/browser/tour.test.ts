/** Takes `yepiao tour` from its front page to a verified result. */
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { countHeldPhotos } from './forms.ts';
import { axeViolations, open } from './site.ts';
import { findFreePort, launchOtherDevice, launchWithHost, startTour } from './tour-server.ts';
import { PATIENTLY, Tourist } from './tourist.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 360, height: 640 };
const MAX_ACTIONS = 21;
const APPROVE = /通过，看下一份|Approve and continue/;
const MESSY_ROLL = fileURLToPath(new URL('../../../../tests/data/tour-roll.csv', import.meta.url));

/** Takes the tour's steps, and checks each screen that it waits for. */
class Visitor extends Tourist {
  readonly page: Page;

  constructor(page: Page, name: string) {
    super(page, `tour-${name}`);
    this.page = page;
  }

  async see(text: RegExp, picture: string): Promise<void> {
    await this.page.getByText(text).locator('visible=true').first().waitFor(PATIENTLY);
    await this.page.locator('.tour-front, .tour-bar').first().waitFor();
    await this.look(picture);

    expect(await axeViolations(this.page), picture).toEqual([]);
    const overflow = await this.page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(overflow, picture).toBeLessThanOrEqual(0);
  }

  follow(name: RegExp): Promise<void> {
    return this.click(this.page.getByRole('link', { name }));
  }

  async upload(button: RegExp, file: string | { name: string; mimeType: string; buffer: Buffer }): Promise<void> {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.press(button)]);
    await chooser.setFiles(file);
  }

  async register(): Promise<void> {
    await this.see(/字都看得清吗|Can you read/, 'register');
    // Nothing invites her to send a real document.
    await expect(this.page.locator('input[type=file]')).toHaveCount(0);

    await this.click(this.page.getByRole('checkbox'));
    await this.goOn();
    await this.see(/登记收到了|Registration received/, 'registered');
  }

  async approve(): Promise<void> {
    // Every receipt has this reminder, in the style of a warning.
    for (const text of this.warnings)
      if (/^(?:手写的纸条请留好|Keep your handwritten note)/.test(text)) this.warnings.delete(text);

    await expect(this.page.getByRole('button', { name: APPROVE })).toBeEnabled(PATIENTLY);
    await this.see(APPROVE, 'approve');
    await this.press(APPROVE);
  }

  async nominate(): Promise<void> {
    await this.see(/我承诺|I pledge/, 'nominate');
    await this.click(this.page.getByLabel(/我承诺|I pledge/));
    await this.goOn();
    await this.see(/报名收到了|Nomination received/, 'nominated');
    await expect(this.page.locator('.sent-trail')).not.toContainText(/短信|SMS/);
  }

  async publish(): Promise<void> {
    await this.see(/^\s*(?:通过|Accept)\s*$/, 'review');
    await this.press(/^(?:通过|Accept)$/);
    await this.follow(/公布候选人|Publish the/);
    await this.see(/公布这 7 位|Publish .*7/, 'publish');
    await this.press(/公布这 7 位|Publish .*7/);
    await this.see(/您的投票通知单到了|Your voting slip is here/, 'slip');
  }

  /** Goes from the registration form to the slip. */
  async standForElection(): Promise<void> {
    await this.register();
    await this.goOn();
    await this.approve();
    await this.nominate();
    await this.goOn();
    await this.publish();
  }

  async voteHere(name: string): Promise<void> {
    await this.follow(/在这里投票|Vote in this browser/);
    await this.see(/马晓燕|Ma Xiaoyan/, 'whose');
    await this.goOn();
    await this.chooseWithOthers(name);
    await this.cast();
    await this.see(/开票，去核验|Count and verify/, 'voted');
  }

  async expectVerifiedWin(name: string, maxActions = MAX_ACTIONS): Promise<void> {
    await this.see(/核验通过|The tally is verified/, 'verified');
    await expect(this.page.locator('.tour-verdict')).toContainText(new RegExp(`${name}(?:当选| is elected)`));
    await expect(this.page.getByText(/您的票已计入|Your ballot is counted/)).toBeInViewport();
    expect(this.clicks).toBeLessThanOrEqual(maxActions);
    expect([...this.warnings]).toEqual([]);

    await this.page.getByRole('button', { name: /看核验报告|See the report/ }).click();
    await this.page.getByRole('heading', { name: /全部检查通过|Every check passed/ }).waitFor();
    await this.page.getByText(/找到了您的票，已计入结果|Found your ballot: it is counted/).waitFor();
    await this.look('report');
    await expect(this.page.locator('main')).toContainText(/完整档案|full record/i);
    await expect(this.page.locator('main')).not.toContainText(/公开档案|public record/i);
    expect([...this.warnings]).toEqual([]);
  }
}

/** The names of the browser's saved items that belong to an election. */
const listSavedItems = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    Object.keys({ ...sessionStorage, ...localStorage }).filter((key) => /draft|receipt|identity|owner/.test(key)),
  );

test('elects the visitor with the sample, in English throughout', { tag: '@core' }, async ({ browser }) => {
  const tour = await startTour();
  const { page, complaints } = await open(browser, `${tour.origin}/`, { ...LAPTOP, locale: 'en' });
  const visitor = new Visitor(page, 'en');

  const chinese = new Set<string>();
  const look = visitor.look.bind(visitor);
  visitor.look = async (picture) => {
    const text = await page.locator('body').innerText();
    for (const words of text.match(/\p{Script=Han}+/gu) ?? []) chinese.add(words);
    await look(picture);
  };

  await visitor.see(/Start with 60 sample flats/, 'front');
  await visitor.press(/Start with 60 sample flats/);
  await visitor.standForElection();
  await expect(page.locator('main')).toContainText('--listen');
  await visitor.voteHere('Lin Xiaoman');
  await visitor.goOn();
  await visitor.expectVerifiedWin('Lin Xiaoman');
  expect(complaints).toEqual([]);

  // Skipping ahead has ended the chair's session.
  await page.goto(`${tour.origin}/desk`);
  await page.getByText('The tour needs no password').waitFor();

  // Only the language switch and the words on the note are in Chinese.
  expect([...chinese]).toEqual(['中文', '业主投票']);
});

test('elects the visitor on a phone at 360 px, in Chinese and over plain HTTP', async () => {
  // Browsers treat loopback addresses as secure. Another host name imposes the same restrictions as a real network.
  const port = await findFreePort();
  const tour = await startTour(['--listen', `127.0.0.1:${port}`, '--public-url', 'http://tour.test']);
  const { page, complaints } = await open(await launchWithHost('tour.test', port), `${tour.origin}/`, PHONE);
  const visitor = new Visitor(page, 'phone');

  await visitor.see(/用自己的名册，请在/, 'front');
  await visitor.press(/用 60 户示例开始/);
  await visitor.standForElection();
  await expect(page.locator('main')).toContainText('不加密');
  await visitor.voteHere('林小满');
  await visitor.goOn();
  await visitor.expectVerifiedWin('林小满');

  expect(complaints.filter((complaint) => !complaint.includes('Cross-Origin-Opener-Policy'))).toEqual([]);
});

test('elects the visitor with her own messy spreadsheet, while her phone can only vote', async ({ browser }) => {
  const tour = await startTour();
  const { page } = await open(browser, `${tour.origin}/`, LAPTOP);
  const visitor = new Visitor(page, 'own');

  await test.step('an unusable file gets a clear message', async () => {
    const buffer = Buffer.from('房号,业主\n101,张三\n102,李四\n');
    await visitor.upload(/用我自己的名册/, { name: '通讯录.csv', mimeType: 'text/csv', buffer });
    await visitor.see(/通讯录\.csv.*面积/, 'unusable');
    visitor.warnings.clear();
  });

  await page.reload();
  await visitor.upload(/用我自己的名册/, MESSY_ROLL);
  await visitor.click(page.getByText('没用上的行'));
  await visitor.see(/第 8 行：没有面积/, 'flat');
  await page.getByLabel('房号和业主').selectOption({ label: '1-102 · 王强' });
  visitor.clicks += 1;
  await visitor.press(/继续/);
  await visitor.standForElection();

  const device = await launchOtherDevice(tour);
  const phone = await open(device, await visitor.scanSlip(), PHONE);
  const voter = new Visitor(phone.page, 'guest');
  await voter.see(/验证码在电脑上显示/, 'slip');
  await voter.goOn();
  await visitor.see(/模拟短信/, 'code');
  await phone.page.locator('[autocomplete="one-time-code"]').fill(await page.innerText('.tour-sms b'));
  await voter.goOn();
  await voter.chooseWithOthers('王强');
  await expect(phone.page.locator('main')).toContainText('王强');
  await voter.cast();
  await voter.see(/请回到电脑上/, 'voted');
  expect([...voter.warnings]).toEqual([]);

  await phone.page.goto(`${tour.origin}/desk`);
  await expect(phone.page.locator('body')).toContainText('手机只能扫码投票');

  // The laptop notices the phone's vote by itself.
  await visitor.press(/开票，去核验/);
  visitor.clicks += voter.clicks;
  // The files cost four more actions. The SMS code costs two, because this phone is not the one that she registered.
  await visitor.expectVerifiedWin('王强', MAX_ACTIONS + 4 + 2);

  await test.step('the browser forgets the tour when it ends, but keeps a real receipt', async () => {
    const poll = new URL(page.url()).searchParams.get('poll') ?? '';
    await page.evaluate((id) => {
      for (const scope of [id, 'real']) localStorage.setItem(`yepiao.receipts.${scope}`, '[]');
    }, poll);
    expect((await listSavedItems(page)).length).toBeGreaterThan(2);

    await tour.stop();
    await page.getByText('试用已经停止').waitFor();
    await expect.poll(() => listSavedItems(page)).toEqual(['yepiao.receipts.real']);
  });
});

test('leads on after detours, reloads and a rejection, and asks before starting over', async ({ browser }) => {
  const tour = await startTour();
  const { page } = await open(browser, `${tour.origin}/`, LAPTOP);
  const visitor = new Visitor(page, 'detours');

  await test.step('reload while the tour prepares the election', async () => {
    await Promise.all([page.waitForResponse(/\/tour\/orders$/), visitor.press(/用 60 户示例开始/)]);
    await page.reload();
    await visitor.press(/去登记/);
    await visitor.register();
  });

  await test.step('look at the console instead of going on', async () => {
    await visitor.press(/更多/);
    await visitor.see(/打开组长的工作台/, 'menu');
    await visitor.press(/打开组长的工作台/);
    await page.waitForURL(/\/desk/);
    await visitor.see(/继续试用/, 'console');
    await visitor.follow(/继续试用/);
  });

  await test.step('return the photo, and approve its retake', async () => {
    await visitor.press(/^看不清/);
    await visitor.see(/请重拍一张/, 'retake');
    await visitor.press(/用示例照片/);
    await visitor.register();
    await visitor.goOn();
    await visitor.approve();
    await visitor.nominate();
    await visitor.goOn();
  });

  await test.step('go back from the review, and return', async () => {
    await page.waitForURL(/\/candidates/);
    await page.goBack();
    await page.waitForURL(/#\/nominate/);
    await page.goto(`${tour.origin}/verify`);
    await visitor.follow(/回到候选人/);
  });

  await test.step('reject the nomination', async () => {
    await visitor.press(/^不通过/);
    await page.getByLabel(/物业费/).check();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /不通过/ })
      .click();
    // The tour returns to this screen once a colleague has agreed.
    await page.waitForEvent('load', (loaded) => loaded.url().includes('/candidates'));
    await visitor.follow(/公布候选人/);
    await visitor.press(/公布这 6 位/);
    await visitor.see(/您的投票通知单到了/, 'slip');
  });

  await test.step('ask for help that nobody will bring', async () => {
    await visitor.follow(/在这里投票/);
    await visitor.press(/我要纸质选票/);
    await visitor.see(/没有人会上门/, 'paper');
    await expect(page.getByText('请给我家送纸质选票')).toHaveCount(0);

    await page.goto(`${tour.origin}/`);
  });

  await test.step('start over', async () => {
    await visitor.press(/更多/);
    await visitor.press(/^重新开始/);
    await visitor.press(/不删了/);
    await expect(page.getByText('您的投票通知单到了')).toBeVisible();
    expect(await listSavedItems(page)).not.toEqual([]);

    await visitor.press(/更多/);
    await visitor.press(/^重新开始/);
    await visitor.press(/删掉，重新开始/);
    await visitor.see(/用 60 户示例开始/, 'front');
    expect(await listSavedItems(page)).toEqual([]);
  });

  await test.step('start over from a form that holds a photo', async () => {
    await visitor.press(/用 60 户示例开始/);
    await visitor.see(/字都看得清吗/, 'register');
    await expect.poll(() => countHeldPhotos(page)).toBe(1);

    await visitor.press(/更多/);
    await visitor.press(/^重新开始/);
    await visitor.press(/删掉，重新开始/);
    await visitor.see(/用 60 户示例开始/, 'front');
    expect(await countHeldPhotos(page)).toBe(0);
  });
});

test('leads on in a second tab, and through a public draw', async ({ browser }) => {
  const tour = await startTour();
  const { page, context } = await open(browser, `${tour.origin}/`, LAPTOP);
  const first = new Visitor(page, 'first-tab');
  await first.press(/用 60 户示例开始/);
  await first.register();
  await first.goOn();
  await first.approve();
  await first.see(/我承诺/, 'nominate');

  const second = new Visitor(await context.newPage(), 'second-tab');
  await second.page.goto(`${tour.origin}/`);
  await second.press(/去报名参选/);
  await second.nominate();
  await second.goOn();

  await test.step('the tour skips the wait for the draw', async () => {
    await second.press(/^通过$/);
    await second.follow(/公布候选人/);
    await second.page.getByLabel('公开抽签').check();
    await second.press(/公告抽签/);
    await second.page.getByRole('dialog').last().getByRole('button', { name: '公告抽签' }).last().click();

    await second.page.getByText('03 08 11 19 25 31 + 07', { exact: true }).waitFor();
    await second.press(/公布这 7 位/);
    await second.see(/您的投票通知单到了/, 'slip');
  });

  await test.step('a new tab shows the code that another tab has asked for', async () => {
    // Without its cookies, the browser is no longer registered.
    await context.clearCookies();
    await second.follow(/在这里投票/);
    await second.goOn();
    const code = await second.page.locator('.demo-sms b').innerText();
    await expect(second.page.getByText('请工作人员看证件')).toHaveCount(0);

    const third = await context.newPage();
    await third.goto(`${tour.origin}/`);
    await expect(third.locator('.tour-sms b')).toHaveText(code);
  });
});
