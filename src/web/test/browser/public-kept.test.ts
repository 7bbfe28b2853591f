/** Checks that forms keep their input when a phone discards the page, without the owner having to save a secret. */
import type { Browser, BrowserContext } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { agreeAndPledge, fillAnswers, pressMain, RESUME, waitForStep } from './forms.ts';
import { askForCode, fillFlat, findCodeField, readOtherWays } from './identity.ts';
import type { Program } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, open, shoot, tooSmall } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { addressLoaded, likeWeChat } from './voter.ts';

let browser: Browser;
let program: Program;
let stage: Stage;
const SMALL = { width: 360, height: 640 };

test.beforeEach(async ({ browser: sharedBrowser, startProgram }) => {
  browser = sharedBrowser;
  program = await startProgram();
  // Registering then enrols no phone, so its form is the correction.
  stage = await Stage.new(program, [{ key: 'identity_level', value: ['sms'], basis: 'S', source: '议事规则' }]);
  await stage.publishRoll();
});

const visit = (part: string, before?: (context: BrowserContext) => Promise<void>): ReturnType<typeof open> =>
  open(browser, `${program.url}${stage.page}${part}`, SMALL, before);

test('a registration survives a reload, and a link from an earlier release still opens one', async () => {
  const { page, context } = await visit('#/claims', likeWeChat);
  await page.getByLabel(/^姓名/).fill('吴新来');
  await fillFlat(page, { building: '3', room: '501' });
  await page.reload();
  expect(await page.getByLabel(/^姓名/).inputValue()).toBe('吴新来');
  await page.getByLabel(/^电话/).fill('13904317788');
  await pressMain(page);
  await page.getByLabel('购房合同').check();
  await pressMain(page);
  await page.getByRole('button', { name: '先不放照片' }).click();

  const answer = page.waitForResponse('**/claims');
  await page.getByRole('button', { name: '提交登记' }).click();
  const { number, secret } = (await (await answer).json()) as Schema<'ClaimMade'>;
  await page.getByRole('button', { name: '补传照片' }).click();
  await page.waitForSelector('text=等待核对');
  // Switching to the camera can reload the page. Photos must still be accepted afterwards.
  await page.reload();
  await page.waitForSelector('text=还没有照片');
  expect(await page.content()).not.toContain(secret);
  await context.close();

  const other = await visit(`#/claims/${number}.${secret}`, likeWeChat);
  await other.page.waitForSelector('text=等待核对');
  expect(await addressLoaded(other.page)).not.toContain(secret);
  expect(other.page.url()).not.toContain(secret);
  await other.page.getByText('再办一件').click();
  await other.page.getByLabel(/^姓名/).waitFor();
  await other.context.close();
});

test('an owner requests a phone number change from the code screen, and staff approve it with one click', async () => {
  await program.avoidMidnight();
  const [room, name] = OWNERS[1];
  const { page, context } = await open(browser, `${program.url}/e/${stage.community}#/me`, SMALL);
  await askForCode(page, { unit: { building: '3', stair: '2', room }, name });
  expect(await readOtherWays(page)).toMatch(/^收不到？\s+先核对房号、姓名[^]*换手机号[^]*人在外地[^]*用纸质/);
  await shoot(page, 'no-code');
  await page.getByRole('link', { name: '换手机号' }).click();
  await page.getByLabel('新手机号').fill('139 0431 2468');
  expect(await page.innerText('main')).toContain(name);
  await page
    .getByLabel('拍房产证')
    .setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer: await page.screenshot() });
  await page.getByText('房产证已拍').waitFor();
  expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
  await shoot(page, 'phone-change');
  const [, promisedDay] = /(\d+月\d+日)前/.exec(await page.innerText('main')) ?? [];
  await page.getByRole('button', { name: '给新号码发验证码' }).click();
  await findCodeField(page).fill(await program.code('13904312468'));
  await shoot(page, 'phone-change-code');
  expect(await readOtherWays(page)).toMatch(/^收不到？\s+先核对上面的手机号[^]*直接提交/);

  // The signal is lost after the request is sent, but before its photo is uploaded.
  await page.route('**/claims/*/files', (route) => route.abort());
  await page.getByRole('button', { name: '提交', exact: true }).click();
  await page.getByRole('alert').getByText('有照片没有传上去').waitFor();
  await page.getByText('还没有照片').waitFor();
  await shoot(page, 'phone-change-unsent');
  await page.unroute('**/claims/*/files');
  await page.getByRole('button', { name: '再传一次照片' }).click();
  await page.waitForSelector('text=照片 1');
  expect(await page.getByRole('alert').count()).toBe(0);
  expect(/(\d+月\d+日)前答复/.exec(await page.innerText('main'))?.[1] ?? 'no day').toBe(promisedDay);
  expect([...(await axeViolations(page)), ...(await tooSmall(page))]).toEqual([]);
  await shoot(page, 'phone-change-made');

  const { items } = await stage.chair.ok<{ items: Schema<'Claim'>[] }>(
    'GET',
    `/api/v1/communities/${stage.community}/claims`,
  );
  const desk = await sitDown(
    browser,
    program,
    stage.chair,
    `/c/${stage.community}/claims?claim=${items.find((claim) => claim.is_phone_change)?.number}`,
  );
  await desk.page.getByText('这个号码收到过验证码').waitFor();
  await shoot(desk.page, 'phone-change-desk');
  const reasons = desk.page.getByRole('group', { name: '不通过' }).getByRole('button');
  await reasons.last().evaluate((last) => last.scrollIntoView({ block: 'end' }));
  expect(await inSight(reasons)).toBe(await reasons.count());
  const confirmed = desk.page.waitForResponse('**/confirm');
  await desk.page.getByRole('button', { name: '换成新号码' }).click();
  expect((await confirmed).status()).toBe(200);
  await desk.close();
  await page.reload();
  await page.getByText('您的手机号登记好了').waitFor();
  await context.close();
});

test('a nomination form and its receipt survive a reload', async () => {
  await stage.waitFor('roll');
  await stage.step('open-nomination', {});
  const { page, context } = await visit('#/nominate');
  const [room, name, phone] = OWNERS[0];

  await page.getByRole('button', { name: '我要报名' }).click();
  await askForCode(page, { unit: { building: '3', stair: '2', room }, name });
  // Paper ballots and proxies are no help with a nomination.
  expect(await readOtherWays(page)).toMatch(/纸质报名表。\s+换手机号\s*$/);
  await findCodeField(page).fill(await program.code(phone));
  await page.getByRole('button', { name: '下一步', exact: true }).click();

  await fillAnswers(page);
  await page.reload();
  await page.getByRole('button', { name: '先不放照片' }).click();
  await page.getByText(RESUME).waitFor();
  await agreeAndPledge(page);
  await pressMain(page);
  await waitForStep(page, '报名收到了');

  await page.reload();
  await waitForStep(page, '报名收到了');
  await context.close();
});
