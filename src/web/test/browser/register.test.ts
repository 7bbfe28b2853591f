/** On a service without SMS, owners register once and then vote on their own phones. Staff work over REST. */
import type { Browser, Locator, Page } from '@playwright/test';
import type { Schema } from '../../src/base/query.ts';
import { expect, onTestFinished, test as base } from './fixtures.ts';
import { choosePicture, countHeldPhotos, fillSender, pressMain, readReceiptNumber, waitForStep } from './forms.ts';
import type { Json, Person } from './program.ts';
import { axeViolations, open, shoot, tooSmall } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { castIt, chooseAll, seeTitle, type Voter } from './voter.ts';
import { Voting } from './voting.ts';

const MAX_ACTIONS = 30;
const ITEMS = [{ type: 'matter', subject: 'raising_of_fund', title: '是否续筹维修资金' }];

const test = base.extend<{ stage: Stage; voting: Voting }>({
  async stage({ program }, use) {
    const stage = await Stage.new(program, [], ITEMS);
    await stage.publishRoll();
    await stage.waitFor('roll');
    await stage.announce();
    await stage.says(HELPER);
    await use(stage);
  },
  async voting({ stage }, use) {
    const voting = new Voting(stage);
    await voting.prepare();
    await use(voting);
    voting.close();
  },
});
test.use({ serveOptions: ['--test-without', 'sms'] });

interface Phone extends Voter {
  /** Counts taps, filled fields, photos and opened links. */
  countActions(this: void): number;
  scan(this: void, link: string): Promise<void>;
}

async function openPhone(browser: Browser, link: string): Promise<Phone> {
  let count = 1;
  const { page, context, complaints } = await open(browser, link, { width: 360, height: 640 }, async (own) => {
    await own.exposeFunction('countAction', () => (count += 1));
    await own.addInitScript(() => {
      const { countAction } = window as unknown as { countAction: () => void };
      addEventListener('click', countAction, true);
      // A photo takes a tap, the shutter and a confirmation, and a field takes a tap and the typing.
      addEventListener(
        'input',
        ({ target }) => {
          const cost = { file: 3, checkbox: 0 }[(target as HTMLInputElement).type] ?? 2;
          for (let done = 0; done < cost; done += 1) countAction();
        },
        true,
      );
    });
  });
  onTestFinished(() => expect(complaints.filter((text) => !text.startsWith('Failed to load resource'))).toEqual([]));

  async function scan(scanned: string): Promise<void> {
    count += 1;
    await page.goto('about:blank');
    await page.goto(scanned);
  }
  return {
    page,
    context,
    link,
    complaints,
    requests: [],
    logs: [],
    chosen: new Set(),
    countActions: () => count,
    scan,
  };
}

const toHome = ({ program, community }: Stage): string => `${program.url}/e/${community}`;
const button = (page: Page, name: string): Locator => page.getByRole('button', { name });
const readCode = (page: Page): Promise<string> => page.locator('.note-code strong').innerText();

async function inspect(page: Page, heading: string, name: string): Promise<void> {
  await waitForStep(page, heading);
  await shoot(page, `register-${name}`);
  expect([...(await axeViolations(page)), ...(await tooSmall(page))], name).toEqual([]);
}

function toSender(owner: number) {
  const [room, name] = OWNERS[owner]!;
  return { unit: { building: '3', stair: '2', room }, name };
}

/** Goes from the second step to the receipt. */
async function sendPhoto(page: Page): Promise<void> {
  await choosePicture(page, '写好了，拍照');
  await page.getByLabel('我同意用这张照片核对身份').check();
  await pressMain(page);
  await waitForStep(page, '登记收到了');
}

async function listClaims({ chair, community }: Stage): Promise<Schema<'Claim'>[]> {
  return (await chair.ok<{ items: Schema<'Claim'>[] }>('GET', `/api/v1/communities/${community}/claims`)).items;
}

/** A member decides the only registration that is waiting. */
async function decide(stage: Stage, action: 'confirm' | 'reject', body: Json = {}): Promise<void> {
  const waiting = (await listClaims(stage)).filter(({ state }) => state === 'open');
  expect(waiting).toHaveLength(1);

  const path = `/api/v1/communities/${stage.community}/claims/${waiting[0]?.id}`;
  await stage.members[0]!.change('POST', `${path}/${action}`, body, `${path}/look`, 'POST');
}

async function checkLive(stage: Stage, witness: Person, page: Page): Promise<void> {
  const body = { serial: await page.locator('.check-serial').innerText(), method: 'video' };
  await witness.ok('POST', `/api/v1/communities/${stage.community}/check-requests/confirm`, { body });
}

async function vote(phone: Phone): Promise<void> {
  await seeTitle(phone.page, /这是您家的选票/);
  await button(phone.page, '开始投票').click();
  await chooseAll(phone);
  await castIt(phone);
}

test('a resident registers with one photo, and votes with her slip', async ({ browser, stage, voting }) => {
  const phone = await openPhone(browser, toHome(stage));
  const { page } = phone;
  await page.getByRole('link', { name: '业主登记' }).click();
  await inspect(page, '就能用手机投票', '1-intro');
  await pressMain(page);
  await inspect(page, '您是哪一户', '2-flat');
  await fillSender(page, toSender(0));
  await inspect(page, '请在纸上抄下', '3-note');

  await choosePicture(page, '写好了，拍照');
  await page.getByRole('img', { name: '您拍的照片' }).waitFor();
  // Phones unload the page for their camera.
  await page.reload();
  const photo = (await page.getByRole('img', { name: '您拍的照片' }).getAttribute('src')) ?? '';
  await page.getByLabel('我同意用这张照片核对身份').check();
  await inspect(page, '字都看得清吗', '4-photo');
  await pressMain(page);
  await inspect(page, '登记收到了', '5-receipt');
  await expect(page.locator('.note.warn')).toContainText(/纸条.*回执/);

  await expect.poll(() => countHeldPhotos(page)).toBe(0);
  const canShow = (src: string): Promise<boolean> =>
    Object.assign(new Image(), { src })
      .decode()
      .then(
        () => true,
        () => false,
      );
  expect(photo).toMatch(/^blob:/);
  expect(await page.evaluate(canShow, photo)).toBe(false);

  await decide(stage, 'confirm');
  await phone.scan(`${toHome(stage)}#/register`);
  await inspect(page, '登记通过了', 'approved');
  await expect(button(page, '打开“我家”')).toHaveCount(0);

  await voting.opens();
  await phone.scan(voting.slip(1));
  await vote(phone);
  expect(phone.countActions()).toBeLessThanOrEqual(MAX_ACTIONS);

  await test.step('the poll’s page counts her, and the slip has opened My Home', async () => {
    await page.goto(stage.program.url + stage.page);
    await page.getByText('业主登记已通过 1 份，等待核对 0 份，退回 0 份。').waitFor();
    await page.getByRole('link', { name: /丁建国.*已通过/ }).click();
    await button(page, '打开“我家”').click();
    await waitForStep(page, OWNERS[0][1]);
  });

  await test.step('signing out of My Home keeps her registration, unless she says otherwise', async () => {
    await page.goto(`${toHome(stage)}#/me/leave`);
    await button(page, '登记还留着').click();
    await page.getByRole('heading', { name: '我的登记' }).waitFor();

    await page.goto(`${toHome(stage)}#/me`);
    await page.getByText('您登记过了').waitFor();
    await pressMain(page);
    await waitForStep(page, OWNERS[0][1]);

    await page.goto(`${toHome(stage)}#/me/leave`);
    await page.getByLabel('同时从这部手机移除').check();
    await inspect(page, '现在是', 'sign-out');
    await button(page, '不能再用您的登记').click();
    await page.getByRole('link', { name: '业主登记' }).click();
    await waitForStep(page, '就能用手机投票');
  });
});

test('an absent owner votes after two live approvals, without a slip', async ({ browser, program, stage, voting }) => {
  const phone = await openPhone(browser, toHome(stage));
  const { page } = phone;
  await page.getByRole('link', { name: '业主登记' }).click();
  await button(page, '开始登记').click();
  await fillSender(page, toSender(1));
  await button(page, '不想拍').click();
  await page.locator('.check-serial').waitFor();
  await inspect(page, '请工作人员核对', 'live');
  await button(page, '拿不到通知单').click();
  await page.getByText('还差 2 位').waitFor();
  await expect(page.locator('main')).not.toContainText(/地点|带上/);
  await expect(page.locator('.check-facts')).toContainText(/两位|和/);

  const expiring = await page.locator('.check-serial').innerText();
  await program.wait(601);
  await expect(page.locator('.check-serial')).not.toHaveText(expiring, { timeout: 15_000 });

  await checkLive(stage, stage.members[0]!, page);
  await page.getByText('还差 1 位').waitFor();
  await inspect(page, '请两位工作人员核对', 'no-slip');
  await checkLive(stage, stage.members[1]!, page);
  await inspect(page, '登记通过了', 'no-slip-approved');
  await expect(button(page, '打开我的选票')).toHaveCount(0);

  await voting.opens();
  await page.goto(new URL(`${stage.page}#/vote`, page.url()).href);
  await button(page, '打开我的选票').waitFor();
  await expect(page.getByText('请拿出投票通知单')).toHaveCount(0);

  await phone.scan(toHome(stage));
  await button(page, '打开我的选票').waitFor();
  await inspect(page, '首次业主大会会议', 'home');
  await button(page, '打开我的选票').click();
  await vote(phone);
  expect(phone.countActions()).toBeLessThanOrEqual(MAX_ACTIONS);
  await expect(page.getByText('您没有通知单，请保存回执')).toBeVisible();
});

test('a returned photo is retaken, or replaced by a live check', async ({ browser, stage }) => {
  const { page } = await openPhone(browser, `${toHome(stage)}#/register/new`);
  // The first response is lost, and its cookie with it.
  await page.route(
    '**/claims',
    async (route) => {
      await route.fetch();
      await page.context().clearCookies();
      await route.abort();
    },
    { times: 1 },
  );
  await fillSender(page, toSender(2));
  await page.getByText('您填的内容还在').waitFor();
  await pressMain(page);
  const code = await readCode(page);
  await choosePicture(page, '写好了，拍照');
  await waitForStep(page, '字都看得清吗');
  await pressMain(page);
  await page.getByText('同意了，才能提交').waitFor();
  await page.getByLabel('我同意用这张照片核对身份').check();

  await page.route('**/photo?*', (route) => route.abort(), { times: 1 });
  await pressMain(page);
  await page.getByText('您填的内容还在').waitFor();
  await pressMain(page);
  await waitForStep(page, '登记收到了');

  await decide(stage, 'reject', { reason: 'unreadable' });
  await page.reload();
  await inspect(page, '请重拍一张', '7-retake');
  await expect(page.locator('main')).toContainText(new RegExp(`照片看不清.*${code.replace(' ', '\\s')}`));

  await choosePicture(page, '重拍');
  await page.getByLabel('我同意用这张照片核对身份').check();
  await pressMain(page);
  await waitForStep(page, '登记收到了');
  await expect.poll(() => countHeldPhotos(page)).toBe(0);

  await decide(stage, 'reject', { reason: 'other_holder' });
  await page.reload();
  await inspect(page, '房号和姓名填对了吗', 'mismatch');
  await button(page, '改成当面或视频核对').click();
  await checkLive(stage, stage.members[0]!, page);
  await waitForStep(page, '登记通过了');
  expect(await listClaims(stage)).toHaveLength(1);
});

test('an owner who mistyped her name corrects it after the rejection', async ({ browser, stage }) => {
  const { page } = await openPhone(browser, `${toHome(stage)}#/register/new`);
  await fillSender(page, { ...toSender(0), name: '丁建过' });
  await sendPhoto(page);
  await decide(stage, 'reject', { reason: 'other_holder' });
  await page.reload();
  await waitForStep(page, '房号和姓名填对了吗');
  await button(page, '证件或纸条拍错了').waitFor();

  await pressMain(page);
  const name = page.getByLabel(/^业主姓名/);
  await expect(name).toHaveValue('丁建过');
  await name.fill(OWNERS[0][1]);
  await pressMain(page);
  await waitForStep(page, '数字换了');
  await sendPhoto(page);
  await decide(stage, 'confirm');
  await page.reload();
  await waitForStep(page, '登记通过了');
});

test('the later steps show the flat and name, and lead back to correct them', async ({ browser, stage }) => {
  const { page } = await openPhone(browser, `${toHome(stage)}#/register/new`);
  const owner = page.locator('.register-owner');
  await fillSender(page, { ...toSender(0), unit: { building: '3', stair: '2', room: '110' } });
  await expect(owner).toContainText(/3栋2单元110\s丁建国/);
  await choosePicture(page, '写好了，拍照');
  await waitForStep(page, '字都看得清吗');
  await expect(owner).toContainText(/3栋2单元110\s丁建国/);

  await button(page, '修改').click();
  await waitForStep(page, '您是哪一户');
  await fillSender(page, toSender(0));
  // The photo showed the old digits, so she must not return straight to it.
  await inspect(page, '数字换了', 'corrected');
  await expect(owner).toContainText('3栋2单元101');
  await sendPhoto(page);
  expect((await listClaims(stage)).filter(({ state }) => state === 'open')).toMatchObject([{ unit: { room: '101' } }]);
});

test('the poll’s page shows her registration instead of inviting her', async ({ browser, stage }) => {
  const poster = stage.program.url + stage.page;
  const { page, scan } = await openPhone(browser, poster);
  await page.getByRole('link', { name: '去登记' }).click();
  await button(page, '开始登记').click();
  await fillSender(page, toSender(0));
  await sendPhoto(page);

  await scan(poster);
  await expect(page.getByRole('link', { name: /丁建国.*等待核对/ })).toBeInViewport();
  await expect(page.getByRole('link', { name: '去登记' })).toHaveCount(0);
  await shoot(page, 'register-poster');
});

test('the community’s page shows an approved registration between polls', async ({ browser, program }) => {
  const stage = await Stage.new(program, [], ITEMS);
  await stage.importRoll();
  const { page, scan } = await openPhone(browser, `${toHome(stage)}#/register/new`);
  await fillSender(page, toSender(0));
  await sendPhoto(page);
  await decide(stage, 'confirm');

  await scan(toHome(stage));
  await page.getByRole('link', { name: /丁建国.*已通过/ }).waitFor();
});

test('a registration moves to another phone with its receipt and the handwritten code', async ({ browser, stage }) => {
  const old = await openPhone(browser, `${stage.program.url}${stage.page}#/claims/new`);
  const answer = old.page.waitForResponse('**/claims');
  await fillSender(old.page, toSender(3));
  const { number, secret } = (await (await answer).json()) as Schema<'ClaimMade'>;
  const code = await readCode(old.page);
  await sendPhoto(old.page);

  const download = old.page.waitForEvent('download');
  await old.page.getByRole('link', { name: '保存回执图片' }).click();
  expect((await download).suggestedFilename()).toBe(`${number}.png`);
  await decide(stage, 'confirm');

  const receipt = `${stage.program.url}${stage.page}#/claims/${number}.${secret}`;
  await old.scan(receipt);
  await waitForStep(old.page, '登记通过了');

  const { page } = await openPhone(browser, receipt);
  const field = page.getByLabel('登记时抄的 6 位数字');
  await field.fill(code.slice(0, 5));
  await inspect(page, '纸条上写的数字是', '8-move');
  await expect(page.locator('main')).toContainText('已通过');
  await expect(page.locator('main')).not.toContainText(OWNERS[3][1]);

  await field.fill(code === '000 000' ? '111111' : '000000');
  await pressMain(page);
  await page.getByText('数字不对').waitFor();
  await field.fill(code);
  await pressMain(page);
  await waitForStep(page, '登记通过了');
  await expect(page.locator('main')).toContainText(OWNERS[3][1]);
  await page.getByRole('link', { name: '保存回执图片' }).waitFor();

  await old.page.reload();
  await inspect(old.page, '登记已经换到别处', 'moved');
  await button(old.page, '重新登记').click();
  await waitForStep(old.page, '您是哪一户');
});

test('a corrected name replaces the registration, and a phone holds four owners', async ({ browser, stage }) => {
  const flat = encodeURIComponent(JSON.stringify(['3', '2', OWNERS[0][0]]));
  const { page } = await openPhone(browser, `${toHome(stage)}#/register/${flat}`);
  await page.getByLabel(/^业主姓名/).fill('丁建');
  await pressMain(page);
  const code = await readCode(page);

  await page.goBack();
  await waitForStep(page, '您是哪一户');
  await pressMain(page);
  expect(await readCode(page)).toBe(code);

  await page.getByRole('link', { name: '返回' }).click();
  await page.getByLabel(/^业主姓名/).fill(OWNERS[0][1]);
  await pressMain(page);
  await sendPhoto(page);
  const first = await readReceiptNumber(page);
  expect((await listClaims(stage)).filter(({ state }) => state === 'open')).toMatchObject([{ unit: { room: '101' } }]);

  for (const owner of [1, 2, 3]) {
    if (owner > 1) await button(page, '换一位业主').click();
    await button(page, '给另一位业主登记').click();
    await expect(page.getByLabel(/^业主姓名/)).toHaveValue('');
    await fillSender(page, toSender(owner));
    await sendPhoto(page);
  }

  await button(page, '换一位业主').click();
  await button(page, '给另一位业主登记').click();
  await inspect(page, '一部手机最多登记 4 位业主', 'full');

  await button(page, OWNERS[0][1]).click();
  expect(await readReceiptNumber(page)).toBe(first);
  await page.getByText('撤回或移除').click();
  await button(page, '撤回登记').press('Enter');
  await inspect(page, '登记收到了', 'withdraw');
  await button(page, '确定撤回').press('Enter');
  await waitForStep(page, '登记已经撤回');
  await button(page, '重新登记').press('Enter');
  await waitForStep(page, '您是哪一户');
  expect((await listClaims(stage)).filter(({ state }) => state === 'open')).toHaveLength(3);
});

test('in the last day of voting, the form goes straight to the live check', async ({
  browser,
  program,
  stage,
  voting,
}) => {
  await voting.opens();
  await program.wait(9.5 * 86_400);
  await stage.members[0]!.signIn();

  const { page } = await openPhone(browser, `${toHome(stage)}#/check/${stage.poll}/new`);
  await fillSender(page, toSender(4));
  await checkLive(stage, stage.members[0]!, page);
  await expect(page.getByRole('link', { name: '继续投票' })).toHaveAttribute('href', `/v/${stage.poll}`);
});

test('a roll without names asks everybody for proof', async ({ browser, program }) => {
  const stage = await Stage.new(program, [], ITEMS);
  const { page } = await openPhone(browser, `${toHome(stage)}#/register/new`);
  await fillSender(page, toSender(0));
  await choosePicture(page, '写好了，拍照');
  await page.getByLabel('我同意用这张照片核对身份').check();
  await pressMain(page);
  await page.getByText('请加拍房产证').waitFor();
  await inspect(page, '字都看得清吗', 'proof-missing');

  await choosePicture(page, '再拍一张房产证或购房合同');
  await page.getByText('第 1 张证明已收到').waitFor();
  await pressMain(page);
  await waitForStep(page, '登记收到了');
});
