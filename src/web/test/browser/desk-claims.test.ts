/** Staff work through the queue of owner registrations. The owners register over REST. */
import type { Locator, Page } from '@playwright/test';
import type { Schema } from '../../src/base/query.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import type { Person, Program } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, shoot } from './site.ts';
import { idNumber, importRoll, lastFour, OWNERS } from './stage.ts';
import { PHOTO } from './voting.ts';

const HEADER = '楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号';
const ROWS = OWNERS.map(([room, name, phone], index) => `3,2,${room},80,${name},${idNumber(index + 1)},${phone}`);

interface Office {
  readonly program: Program;
  readonly community: string;
  readonly chair: Person;
  readonly member: Person;
}
type Registration = Required<Schema<'ClaimMade'>>;

async function openOffice(program: Program, rows: readonly string[]): Promise<Office> {
  const operator = await program.operator();
  const { id: community } = await operator.ok<Schema<'Community'>>('POST', '/api/v1/communities', {
    body: { name: '湖光小区', address: '湖光路 1 号', rules: 'national' },
  });
  const chair = await operator.brings(community, 'chair');
  await importRoll(chair, community, [HEADER, ...rows, ''].join('\n'));
  return { program, community, chair, member: await chair.brings(community, 'member') };
}

async function sendPhoto(program: Program, { number, key }: Registration): Promise<void> {
  await program.ok('PUT', `/api/v1/public/claims/${number}/photo?consent=true`, {
    raw: Buffer.from(PHOTO, 'base64'),
    headers: { 'Yepiao-Secret': key },
  });
}

async function register(
  office: Office,
  room: string,
  name: string,
  way = 'photo',
  phone?: string,
): Promise<Registration> {
  const { program, community } = office;
  const registration = await program.ok<Registration>('POST', `/api/v1/public/communities/${community}/claims`, {
    body: { unit: { building: '3', stair: '2', room }, name, way, ...(phone && { phone }) },
  });
  if (way === 'photo') await sendPhoto(program, registration);
  return registration;
}

/** Returns what the owner is told: the reason for a rejection, or else the stage. */
async function readStatus({ program }: Office, { number, key }: Registration): Promise<string | undefined> {
  const { reason, enrolment } = await program.ok<Schema<'ClaimState'>>('GET', `/api/v1/public/claims/${number}`, {
    headers: { 'Yepiao-Secret': key },
  });
  return reason ?? enrolment?.stage;
}

async function approveOldest({ community }: Office, reviewer: Person): Promise<void> {
  const queue = await reviewer.ok<Schema<'ClaimQueue'>>('GET', `/api/v1/communities/${community}/claim-queue`);
  const path = `/api/v1/communities/${community}/claims/${queue.in_review.items[0]?.claim.id}`;
  await reviewer.change('POST', `${path}/confirm`, {}, `${path}/look`, 'POST');
}

async function showDigits({ program, community }: Office, { key }: Registration): Promise<string> {
  const path = `/api/v1/public/communities/${community}/owner/check-requests`;
  return (await program.ok<{ serial: string }>('POST', path, { body: { key } })).serial;
}

const findApproval = (page: Page): Locator => page.getByRole('button', { name: '通过，看下一份' });

async function waitForPhotoOf(page: Page, name: string): Promise<void> {
  await page.getByRole('heading', { name: `的业主${name}吗` }).waitFor();
  await expect(findApproval(page)).toBeEnabled();
}

/** Counts every click, key and filled field from now on. */
async function countActions(page: Page): Promise<() => Promise<number>> {
  const counter = await page.evaluateHandle(() => {
    const actions = { count: 0 };
    for (const type of ['pointerdown', 'keydown', 'input']) addEventListener(type, () => (actions.count += 1), true);
    return actions;
  });
  return () => counter.evaluate(({ count }) => count);
}

test('each photo takes one key, with a hundred registrations waiting', async ({ browser, program }) => {
  const rooms = Array.from({ length: 96 }, (_, index) => `${5 + Math.floor(index / 4)}0${1 + (index % 4)}`);
  const office = await openOffice(program, [
    ...ROWS,
    ...rooms.map((room, index) => `3,2,${room},80,林小满,${idNumber(100 + index)},`),
  ]);
  const first: Registration[] = [];
  for (const [room, name] of OWNERS.slice(0, 4)) first.push(await register(office, room, name));
  for (const room of rooms) await register(office, room, '林小满');

  const { page, complaints, outside } = await sitDown(browser, program, office.member, `/c/${office.community}/claims`);
  await waitForPhotoOf(page, '丁建国');
  const facts = await page.locator('.claim-facts').innerText();
  expect(facts).toContain(lastFour(1));
  expect(facts.replace(/\s/g, '')).toContain(`业主投票${first[0]?.code}`);
  await expect(page.locator('.claim-queue li')).toHaveCount(100);
  expect(await inSight(page.locator('.claim-picture img, .claim-card footer button, .all-claims'))).toBe(6);
  await inspect(page, 'claim-photo');

  const queueRequests: string[] = [];
  page.on('request', (request) => request.url().endsWith('/claim-queue') && queueRequests.push(request.url()));
  const firstPhoto = (await page.locator('.claim-picture img').getAttribute('src')) ?? '';
  const canStillLoad = (): Promise<boolean> =>
    page.evaluate(
      (src) =>
        Object.assign(new Image(), { src })
          .decode()
          .then(
            () => true,
            () => false,
          ),
      firstPhoto,
    );
  expect(await canStillLoad()).toBe(true);

  await page.getByRole('button', { name: '放大' }).click();
  await page.getByRole('dialog').getByRole('img').waitFor();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);

  const readActions = await countActions(page);
  for (const [index, key] of ['Enter', '1', '2', '3'].entries()) {
    await page.keyboard.press(key);
    await waitForPhotoOf(page, index < 3 ? (OWNERS[index + 1]?.[1] ?? '') : '林小满');
  }
  expect(await readActions()).toBe(4);
  expect(await Promise.all(first.map((one) => readStatus(office, one)))).toEqual([
    'enrolled',
    'unreadable',
    'not_proven',
    'other_holder',
  ]);
  await page.getByText('已通过 1 份').waitFor();
  await page.getByText('退回了 3').waitFor();
  expect(queueRequests).toEqual([]);
  expect(await canStillLoad()).toBe(false);

  // The list follows the open registration.
  for (let step = 0; step < 30; step += 1) await page.keyboard.press('j');
  await page.getByRole('heading', { name: `2单元${rooms[30]} ` }).waitFor();
  expect(await inSight(page.locator('.claim-queue [aria-current=true]'))).toBe(1);
  expect([complaints, outside]).toEqual([[], []]);
});

test('a photo that the reviewer has not seen is never approved', async ({ browser, program }) => {
  const office = await openOffice(program, ROWS);
  const registrations: Registration[] = [];
  for (const [room, name] of OWNERS.slice(0, 5)) registrations.push(await register(office, room, name));
  const { page } = await sitDown(browser, program, office.member, `/c/${office.community}/claims`);
  const approvals: string[] = [];
  page.on('request', (request) => request.url().endsWith('/confirm') && approvals.push(request.url()));

  await test.step('a held key approves only the first', async () => {
    await waitForPhotoOf(page, '丁建国');
    await page.keyboard.down('Enter');
    await waitForPhotoOf(page, '王桂兰');
    await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    await expect(findApproval(page)).toBeEnabled();
    expect(approvals).toHaveLength(1);
  });

  await test.step('a second press does nothing while the next photo loads, or as it appears', async () => {
    let releasePhoto = (): void => undefined;
    const photoMayLoad = new Promise<void>((resolve) => (releasePhoto = resolve));
    await page.route('**/files/*', (route) => photoMayLoad.then(() => route.continue()), { times: 1 });
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: '李秀英' }).waitFor();
    await page.keyboard.press('Enter');

    await page.evaluate(() => {
      const press = (): boolean =>
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
      document.addEventListener('load', () => setTimeout(press), { capture: true, once: true });
    });
    releasePhoto();
    await waitForPhotoOf(page, '李秀英');
    expect(approvals).toHaveLength(2);
  });

  await test.step('a retake must be looked at again', async () => {
    const retaken = registrations[2] as Registration;
    await sendPhoto(program, retaken);
    await page.keyboard.press('Enter');
    await page.getByText('刚刚在别处改过').waitFor();
    await waitForPhotoOf(page, '李秀英');
    expect(await readStatus(office, retaken)).toBe('in_review');
  });

  await test.step('skips what a colleague has approved meanwhile', async () => {
    const colleague = await office.chair.brings(office.community, 'member');
    await approveOldest(office, colleague);
    await approveOldest(office, colleague);
    await page.keyboard.press('Enter');
    await page.getByText('3栋2单元201 已经在别处处理了').waitFor();
    await waitForPhotoOf(page, '赵志强');
  });
});

test('a supervisor compares a repeat, overrules and undoes, but cannot change the roll', async ({
  browser,
  program,
}) => {
  const office = await openOffice(program, ROWS);
  const { community, chair } = office;
  await register(office, '101', '丁建国');
  await approveOldest(office, office.member);
  await register(office, '102', '何淑芬');
  const repeat = await register(office, '101', '丁建国');

  const { page: chairsPage } = await sitDown(browser, program, chair, `/c/${community}/claims`);
  await chairsPage.getByText(/有 1 份照片要由同事核对。\s*通知单由负责人打印/).waitFor();
  await chairsPage.getByText('您可以先改名册').waitFor();
  await expect(chairsPage.locator('.claim-picture')).toHaveCount(0);

  const supervisor = await (await program.operator()).brings(community, 'supervisor');
  const { page, complaints } = await sitDown(browser, program, supervisor, `/c/${community}/claims`);
  await waitForPhotoOf(page, '丁建国');
  expect(await inSight(page.getByRole('img', { name: /^(?:这|上)次的照片$/ }))).toBe(2);
  const warning = await page.getByText('这位业主登记过。请比一比').boundingBox();
  const photo = await page.getByRole('img', { name: '这次的照片' }).boundingBox();
  expect(warning?.y).toBeLessThan(photo?.y ?? 0);
  await expect(page.getByText('没有别的手机在用')).toHaveCount(0);
  await expect(page.locator('.claim-queue [aria-current=true]')).toContainText('再次登记');
  await inspect(page, 'claim-repeat');
  await page.getByRole('button', { name: '看不清', exact: true }).click();

  await page.getByText('这份登记要改名册').waitFor();
  await page.getByRole('button', { name: '证明不够' }).waitFor();
  await expect(page.getByRole('button', { name: '加一位共有人' })).toHaveCount(0);

  await page.getByText('退回了 1').click();
  await expect(page.locator('.claim-card footer .tag')).toHaveText('已退回：看不清');
  await expect(page.getByRole('group', { name: '退回：' })).toHaveCount(0);
  await inspect(page, 'claim-rejected');
  await findApproval(page).click();
  await page.getByRole('link', { name: '3栋2单元101 已通过' }).waitFor();
  expect(await readStatus(office, repeat)).toBe('enrolled');

  await page.getByRole('link', { name: '查找和导出' }).click();
  const listUrl = page.url().replace(/\/claims.*/, '/claims/all');
  const [checks] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: '导出核验记录' }).click(),
  ]);
  expect(await checks.failure()).toBeNull();
  await page.goto(listUrl.replace('claims/all', 'roll/3-2-101'));
  await page
    .getByRole('listitem')
    .filter({ hasText: /有效期到[^]*王小明 · 照片/ })
    .first()
    .waitFor();
  await page.goto(listUrl);
  await page.getByRole('button', { name: '存为 Excel' }).waitFor();
  await inspect(page, 'claims-all');
  await page.getByRole('row', { name: repeat.number }).getByRole('link').click();
  await page.getByRole('button', { name: '撤销这个登记' }).click();
  await page.getByRole('dialog').getByLabel('对不上').check();
  await page.getByRole('dialog').getByRole('button', { name: '撤销这个登记' }).click();
  await page.getByText('已退回：对不上').waitFor();
  expect(await readStatus(office, repeat)).toBe('other_holder');
  expect(complaints).toEqual([]);
});

test('two live approvals take six actions, and another owner’s digits are refused', async ({ browser, program }) => {
  const office = await openOffice(program, ROWS);
  const queue = `/c/${office.community}/claims`;
  await register(office, '301', '赵志强');
  const absent = await register(office, '101', '丁建国', 'no_slip');
  const other = await register(office, '102', '王桂兰', 'no_slip');
  const digits = await showDigits(office, absent);

  const { page } = await sitDown(browser, program, office.member, queue);
  await waitForPhotoOf(page, '赵志强');
  const readFirstActions = await countActions(page);
  await page.getByText('等电话或视频核对 2').click();
  await page.getByRole('link', { name: '13900000001' }).waitFor();
  await page.getByText('要 2 位工作人员核对，已有 0 位').waitFor();
  await page.keyboard.insertText(digits);
  await page.getByRole('button', { name: '电话核对，是本人' }).click();
  await page.getByText('还要一位同事').waitFor();
  await page.getByText('已有 1 位').waitFor();
  expect(await readStatus(office, absent)).toBe('needs_live_check');

  const colleague = await office.chair.brings(office.community, 'member');
  const { page: second, complaints } = await sitDown(browser, program, colleague, queue);
  await waitForPhotoOf(second, '赵志强');
  const readSecondActions = await countActions(second);
  await second.getByRole('link', { name: '当面或视频核对' }).click();
  await second.getByLabel('或者填 12 位编号').fill(digits);
  await expect(second.getByLabel('视频', { exact: true })).toBeChecked();
  await second.getByRole('button', { name: '是本人', exact: true }).click();
  await second.getByText('丁建国已核验').waitFor();
  expect(await readStatus(office, absent)).toBe('enrolled');
  expect((await readFirstActions()) + (await readSecondActions())).toBe(6);

  const { items } = await colleague.ok<{ items: { check: Schema<'AdvanceCheck'> }[] }>(
    'GET',
    `/api/v1/communities/${office.community}/identity-checks`,
  );
  expect(items.map(({ check }) => check.method)).toEqual(['video', 'call']);

  await second.goto(`${program.url}/desk#${queue}?claim=${other.number}`);
  const namesake = await register(office, '102', '王桂兰', 'no_slip');
  await second.getByLabel('业主念的 12 位数字').fill(await showDigits(office, namesake));
  await second.getByText('这串数字不是这份登记的').waitFor();
  await expect(second.getByRole('button', { name: '视频核对，是本人' })).toBeDisabled();
  await inspect(second, 'claim-live');
  await second.getByRole('button', { name: '不是本人，退回' }).click();
  await second.getByText('3栋2单元102 已退回').waitFor();
  expect(await readStatus(office, other)).toBe('other_holder');

  await second.getByRole('link', { name: '3栋2单元102 已退回' }).click();
  await second.getByRole('button', { name: '退错了，放回去等核对' }).click();
  await second.getByRole('button', { name: '不是本人，退回' }).waitFor();
  await expect(second.getByText('3栋2单元102 已退回')).toHaveCount(0);
  expect(complaints).toEqual([]);
});

test('a phone shows the photo, what to compare and the decision without scrolling', async ({ browser, program }) => {
  const office = await openOffice(program, ROWS);
  for (const [room, name] of OWNERS) await register(office, room, name);
  const { page } = await sitDown(browser, program, office.member, `/c/${office.community}/claims`);
  await page.setViewportSize({ width: 360, height: 640 });

  async function expectWholeReview(name: string): Promise<void> {
    await waitForPhotoOf(page, name);
    expect(await inSight(page.locator('.claim-card').locator('h2, img, strong, footer button')), name).toBe(10);
  }

  await expectWholeReview('丁建国');
  await findApproval(page).click();
  await expectWholeReview('王桂兰');
  await page.getByRole('link', { name: '3栋2单元402' }).click();
  await expectWholeReview('周德海');
});

test('the applicant’s own number arranges a video call, and never an approval by call', async ({
  browser,
  program,
}) => {
  const office = await openOffice(program, [...ROWS, `3,2,501,80,林小满,${idNumber(9)},`]);
  const queue = `/c/${office.community}/claims`;
  const unreachable = await register(office, '501', '林小满', 'no_slip', '13911111111');
  const moved = await register(office, '101', '丁建国', 'no_slip', '13922222222');

  const { page, complaints } = await sitDown(browser, program, office.member, `${queue}?claim=${unreachable.number}`);
  const numbers = page.locator('.claim-card a[href^="tel:"]');
  const approvalByCall = page.getByRole('button', { name: '电话核对，是本人' });
  await page.getByText(/业主的页面上写着找谁约[^]*打这个电话不算核对/).waitFor();
  await expect(numbers).toHaveText(['13911111111']);
  await expect(approvalByCall).toHaveCount(0);
  await inspect(page, 'claim-video');

  await page.getByRole('link', { name: '3栋2单元101' }).click();
  await approvalByCall.waitFor();
  await expect(numbers).toHaveText(['13900000001']);
  await inspect(page, 'claim-call');
  await page.getByRole('button', { name: '改约视频' }).click();
  await expect(numbers).toHaveText(['13922222222']);
  await expect(approvalByCall).toHaveCount(0);

  await page.keyboard.insertText(await showDigits(office, moved));
  await page.getByRole('button', { name: '视频核对，是本人' }).click();
  await page.getByText('王小明 · 视频').waitFor();
  expect(complaints).toEqual([]);
});

test('an approval that awaits a live check can be undone, but not by the chair who is barred from it', async ({
  browser,
  program,
}) => {
  const office = await openOffice(program, ROWS);
  const absent = await register(office, '101', '丁建国');
  await approveOldest(office, office.member);
  await program.ok('PUT', `/api/v1/public/claims/${absent.number}/way`, {
    body: { way: 'no_slip' },
    headers: { 'Yepiao-Secret': absent.key },
  });
  const screen = `/c/${office.community}/claims?claim=${absent.number}`;

  const { page: chairsPage } = await sitDown(browser, program, office.chair, screen);
  await expect(chairsPage.locator('.live-check .panel')).toContainText('通知单由负责人打印');
  await expect(chairsPage.locator('.claim-card').locator('input, button, a[href^="tel:"]')).toHaveCount(0);
  await inspect(chairsPage, 'claim-barred');

  const { page, complaints } = await sitDown(browser, program, office.member, screen);
  await page.getByLabel('业主念的 12 位数字').waitFor();
  await inspect(page, 'claim-live-approved');
  await page.getByRole('button', { name: '撤销这个登记' }).click();
  await page.getByRole('dialog').getByLabel('对不上').check();
  await page.getByRole('dialog').getByRole('button', { name: '撤销这个登记' }).click();
  await page.getByText('已退回：对不上').waitFor();
  await page.getByText('退回了 1').waitFor();
  await expect(page.getByText('等电话或视频核对')).toHaveCount(0);
  expect(await readStatus(office, absent)).toBe('other_holder');
  expect(complaints).toEqual([]);
});

test('a buyer joins the roll and enrols her phone in one decision', async ({ browser, program }) => {
  const office = await openOffice(program, ROWS);
  const buyer = await register(office, '101', '何淑芬');
  await program.ok('POST', `/api/v1/public/claims/${buyer.number}/files`, {
    raw: Buffer.from(PHOTO, 'base64'),
    headers: { 'Yepiao-Secret': buyer.key },
  });

  const { page } = await sitDown(browser, program, office.member, `/c/${office.community}/claims`);
  await page.getByRole('img', { name: '产权证明 1' }).waitFor();
  await page.getByRole('img', { name: '身份证和纸条' }).waitFor();
  await page.keyboard.press('3');
  await expect(page.getByRole('button', { name: '确认，看下一份' })).toBeEnabled();
  await inspect(page, 'claim-buyer');
  await page.keyboard.press('Enter');
  await page.getByText('都核对完了').waitFor();
  expect(await readStatus(office, buyer)).toBe('enrolled');
});

test('five corrections of the roll can be reviewed by keyboard, and a concurrent edit loses nothing', async ({
  browser,
  program,
}) => {
  const { community, chair, member } = await openOffice(program, ROWS.slice(0, 2));
  await submitClaim('101', '丁建国', '13911111111');
  await submitClaim('102', '赵志强', '13922222222');
  await submitClaim('201', '孙红梅', '13933333333');
  await submitClaim('999', '周德海', '13944444444');
  await submitClaim('102', '王小明', '13955555555');

  async function submitClaim(room: string, name: string, phone: string): Promise<void> {
    const body = { unit: { building: '3栋', stair: '2单元', room }, name, phone, basis: 'certificate' };
    const { number, secret } = await program.ok<Schema<'ClaimMade'>>(
      'POST',
      `/api/v1/public/communities/${community}/claims`,
      { body },
    );
    await program.ok('POST', `/api/v1/public/claims/${number}/files`, {
      raw: Buffer.from(PHOTO, 'base64'),
      headers: { 'Yepiao-Secret': secret },
    });
  }

  const listClaims = async () =>
    (await chair.ok<{ items: Schema<'Claim'>[] }>('GET', `/api/v1/communities/${community}/claims`)).items;

  const { page, complaints, outside, close } = await sitDown(browser, program, member, `/c/${community}/claims`);
  const waitUntilReady = (): Promise<void> => expect(page.getByRole('button', { name: /，看下一份$/ })).toBeEnabled();

  // Approving an existing owner's new phone number takes one key and Enter.
  await page.getByText('名册上有').waitFor();
  await page.getByRole('img', { name: '产权证明 1' }).waitFor();
  expect(decodeURIComponent((await page.getByRole('link', { name: /更正面积/ }).getAttribute('href')) ?? '')).toMatch(
    /\/roll\/3栋?-2-101$/,
  );
  const misspeltName = page.getByRole('link', { name: /名册写错了字/ });
  await expect(misspeltName).toHaveCount(0);
  // Keyboard hints appear only after a shortcut has been used.
  expect(await page.locator('kbd').count()).toBe(0);
  await page.keyboard.press('1');
  await page.getByText('请先确认是本人').waitFor();
  expect(await page.getByRole('button', { name: '证明不够' }).locator('kbd').innerText()).toBe('或按 5');
  await waitUntilReady();
  await shoot(page, 'desk-claim');
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByText('3栋2单元101 已经确认').waitFor();

  // This is a new owner. An invalid ID number is reported next to its field.
  await page.getByRole('heading', { name: '3栋2单元102' }).waitFor();
  await expect(misspeltName).toHaveAttribute('href', /\/roll\/.*-2-102$/);
  await page.keyboard.press('3');
  await waitUntilReady();
  await page.keyboard.type('990104196001010011');
  await page.keyboard.press('Enter');
  await page.getByText('证件号码不对').waitFor();
  await page.getByLabel('证件号码').fill(idNumber(3));
  await page.keyboard.press('Enter');
  await page.getByText('3栋2单元102 已经确认').waitFor();

  // This flat is missing from the roll. Meanwhile, a colleague adds an owner to another flat.
  await page.getByText('名册上没有这一户').waitFor();
  await waitUntilReady();
  await page.keyboard.insertText('七十');
  await page.keyboard.press('Enter');
  await page.getByText('请填数字').waitFor();
  await page.getByLabel('面积（平方米）').fill('70.5');
  const last = (await listClaims())[4]?.id;
  const path = `/api/v1/communities/${community}/claims/${last}`;
  const looked = await chair.ask('POST', `${path}/look`);
  const { base } = looked.body as Schema<'ClaimDetails'>;
  await chair.ok('POST', `${path}/confirm`, {
    body: { base: base ?? '', becomes: 'joins', answer: '已登记' },
    headers: { 'If-Match': looked.etag },
  });
  await page.keyboard.press('Enter');
  await page.getByText('刚刚在别处改过').waitFor();
  expect(await page.getByLabel('面积（平方米）').inputValue()).toBe('70.5');
  expect(await inSight(page.getByRole('button', { name: '确认，看下一份' }))).toBe(1);
  await page.getByRole('button', { name: '确认，看下一份' }).click();
  await page.getByText('3栋2单元201 已经确认').waitFor();

  // This flat does not exist, and the reply is prefilled.
  await page.getByRole('heading', { name: '3栋2单元999' }).waitFor();
  await page.getByText('名册上没有这一户').waitFor();
  await page.getByRole('button', { name: '没有这个房号' }).click();
  await waitUntilReady();
  expect(await page.getByLabel('给业主的答复').inputValue()).toMatch(/没有这个房号/);
  await page.keyboard.press('Enter');
  await page.getByText('都核对完了').waitFor();
  expect(await axeViolations(page)).toEqual([]);

  expect((await listClaims()).map(({ state, reason }) => reason ?? state)).toEqual([
    'confirmed',
    'confirmed',
    'confirmed',
    'unit_unknown',
    'confirmed',
  ]);
  const { items } = await chair.ok<{ items: Schema<'RollUnit'>[] }>(
    'GET',
    `/api/v1/communities/${community}/roll/units`,
  );
  expect(items.map(({ room, names }) => `${room} ${names}`)).toEqual(['101 丁**', '102 王**、赵**', '201 孙**']);
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});

test('a registration starts the roll, and the chair completes it without names', async ({ browser, program }) => {
  const operator = await program.operator();
  const { id: community } = await operator.ok<Schema<'Community'>>('POST', '/api/v1/communities', {
    body: { name: '湖光小区', address: '湖光路 1 号', rules: 'national' },
  });
  const chair = await operator.brings(community, 'chair');
  await program.ok('POST', `/api/v1/public/communities/${community}/claims`, {
    body: { unit: { building: '3栋', stair: '2单元', room: '101' }, name: '丁建国', basis: 'certificate' },
  });

  const { page, complaints, close } = await sitDown(browser, program, chair, `/c/${community}/claims`);
  const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).last().click();
  await page.getByText('还没有名册，请照产权证明').waitFor();
  await expect(page.getByRole('button', { name: '确认，看下一份' })).toBeEnabled();
  await page.keyboard.type('80');
  await page.keyboard.press('Enter');
  await page.getByText('3栋2单元101 已经确认').waitFor();

  await page.goto(`${program.url}/desk#/c/${community}/roll`);
  await page.getByText('现在不能用来表决').waitFor();
  await page.getByRole('link', { name: '总套数和总面积' }).click();
  await page.getByLabel('全小区一共多少套').fill('3 套');
  await page.getByLabel('这些房屋的总面积').fill('250.5');
  await page.getByLabel('数字的依据').fill('2009 年房产测绘报告');
  await press('保存总数');
  await page.getByText('名册上有 1 套、80.00 平方米，全小区应有 3 套、250.50 平方米').waitFor();
  expect(await axeViolations(page)).toEqual([]);

  await page.getByRole('link', { name: '导入缺少的房屋' }).click();
  const buffer = Buffer.from('楼栋,单元,房号,建筑面积\n3,2,101,80\n3,2,102,80\n3,2,201,90.5\n');
  await page.getByLabel('选择名册文件').setInputFiles({ name: '房屋.csv', mimeType: 'text/csv', buffer });
  await page.getByRole('button', { name: /^业主暂时不详/ }).click();
  await press('采用这份名册');
  await page.getByText('名册和总数对上了').waitFor();

  const { items } = await chair.ok<{ items: Schema<'RollUnit'>[] }>(
    'GET',
    `/api/v1/communities/${community}/roll/units`,
  );
  expect([items.length, items[0]?.names]).toEqual([3, '丁**']);
  expect(complaints).toEqual([]);
  await close();
});
