/**
 * Takes the screenshots for the Chinese manual, the English guides and both READMEs. This is not a test, and only
 * `npm run pictures` runs it.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { MANUAL, PICTURE_SIZES } from '../../tools/manual.ts';
import type { Demo } from './demo.ts';
import { openTab, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { fillAnswers, fillSender } from './forms.ts';
import { fillQueue, startReviews } from './nominees.ts';
import { idNumber, Stage } from './stage.ts';
import { startTour } from './tour-server.ts';

type Kind = keyof typeof PICTURE_SIZES;
type PictureName = `${Kind}-${string}`;

const MANUAL_FOLDER = join(MANUAL, 'images');
const ENGLISH_FOLDER = join(MANUAL, '../images');
/** Chinese pictures that only the README uses, and that the service therefore need not embed. */
const CHINESE_README_FOLDER = join(ENGLISH_FOLDER, 'zh');

const PHONE_SCALE = 1.5;
const COUNT_TIMEOUT = 900_000;

let browser: Browser;
let demo: Demo;
let estate: string;
let poll: string;

test.beforeEach(async ({ browser: sharedBrowser, demo: freshDemo }) => {
  browser = sharedBrowser;
  demo = freshDemo;
  const tour = (await (await fetch(`${demo.origin}/api/demo/tour`)).json()) as { community: string; poll: string };
  estate = tour.community;
  poll = tour.poll;
});

async function open(kind: Kind, address = '/', locale = 'zh-CN'): Promise<Page> {
  const page = await browser.newPage({
    viewport: PICTURE_SIZES[kind],
    deviceScaleFactor: kind === 'phone' ? PHONE_SCALE : 1,
    locale,
    timezoneId: 'Asia/Shanghai',
    baseURL: demo.origin,
  });
  page.setDefaultTimeout(60_000);
  await page.goto(address);
  return page;
}

const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
const pressNext = (page: Page): Promise<void> => page.locator('.foot .button.main').click();

async function enterSmsCode(page: Page): Promise<void> {
  await page.locator('.demo-bar').waitFor();
  await pressNext(page);
  await press(page, /帮我填上|Fill it in/);
  await pressNext(page);
}

async function signIn(kind: Kind, role: RegExp): Promise<Page> {
  const page = await open(kind);
  await press(page, '换角色');
  await press(page, role);
  await page
    .getByText(/^(?:今天要做的事|都已上传)/)
    .first()
    .waitFor({ state: 'attached' });
  return page;
}

/**
 * Takes a screenshot without the demo's banners. Converts it to WebP, which is a third of the size of a PNG but which
 * Playwright cannot write.
 */
async function writePicture(page: Page, folder: string, name: PictureName): Promise<void> {
  await page
    .getByText(/正在读取|^Loading/)
    .first()
    .waitFor({ state: 'hidden' });
  const trial = page.locator('.demo-bar, .demo-sms, .banner, .panel:has-text("演示：不用真的等")');
  const showTrial = (display: string): Promise<void> =>
    trial.evaluateAll((parts, to) => parts.forEach(({ style }) => (style.display = to)), display);
  await showTrial('none');
  // Remove the space that the console's header reserves for the demo bar.
  await page.evaluate(() => document.body.style.setProperty('--top', '0px'));
  await page.mouse.move(0, 0);
  // Wait for the remaining sections to load and the meters to finish animating.
  await page.waitForTimeout(1500);
  const { width, height } = PICTURE_SIZES[name.startsWith('phone') ? 'phone' : 'laptop'];
  // Some screens scroll to their current step, which hides the heading.
  await page.evaluate(() => scrollTo(0, 0));
  const clip = { x: 0, y: 0, scale: name.startsWith('phone') ? PHONE_SCALE : 1, width, height };
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 70, clip });
  writeFileSync(join(folder, `${name}.webp`), data, 'base64');
  await showTrial('');
}

/** Waits for `text`, and saves a picture for the Chinese manual. */
async function saveScreenshot(page: Page, name: PictureName, text: string | RegExp): Promise<void> {
  await page.getByText(text).filter({ visible: true }).first().waitFor();
  await writePicture(page, MANUAL_FOLDER, name);
}

/** Saves the current screen in English, and switches back to Chinese. */
async function saveInEnglish(page: Page, name: PictureName): Promise<void> {
  // Unlike a real click, this also reaches a button in a closed menu.
  await page.getByLabel('EN English').dispatchEvent('click');
  await writePicture(page, ENGLISH_FOLDER, name);
  await page.getByLabel('中文', { exact: true }).dispatchEvent('click');
}

async function captureScreen(page: Page, path: string, name: string, text: string | RegExp): Promise<void> {
  await page.goto(`/desk#/c/${estate}/${path}`);
  await saveScreenshot(page, `laptop-${name}`, text);
}

test('takes pictures of the roll import and trustee setup, which the demo has already completed', async ({
  program,
}) => {
  const stage = await Stage.new(program);
  const { page } = await sitDown(browser, program, stage.chair);
  await page.setViewportSize(PICTURE_SIZES.laptop);
  const rows = Array.from(
    { length: 24 },
    (_, at) =>
      `1,1,${Math.floor(at / 2) + 1}0${(at % 2) + 1},${at % 8 === 3 ? '' : 89.56},${'王李张赵'[at % 4]}${'明芳伟静军丽'[at % 6]},${at % 10 === 5 ? '' : idNumber(at)}`,
  );
  await openTab(page, '导入名册');
  const buffer = Buffer.from(['楼栋,单元,房号,专有面积,业主姓名,证件号码', ...rows].join('\n'));
  await page.getByLabel('选择名册文件').setInputFiles({ name: '业主名册.csv', mimeType: 'text/csv', buffer });
  await saveScreenshot(page, 'laptop-import', '没有面积');
  await saveInEnglish(page, 'laptop-import');

  await stage.toAnnouncement();
  const body = { members: ['王阿姨', '李师傅', '赵书记'], threshold: 2 };
  const { links } = await stage.chair.ok<Schema<'TrusteeLinks'>>('POST', `${stage.path}/trustees`, { body });
  const trustee = await open('laptop', links[0]?.link);
  await saveScreenshot(trustee, 'laptop-trustee', '请您答应三件事');
  await saveInEnglish(trustee, 'laptop-trustee');
});

test('takes pictures of the review of nominations', async ({ program }) => {
  const stage = await startReviews(program);
  await fillQueue(stage);

  const { page } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/candidates`);
  await page.setViewportSize(PICTURE_SIZES.laptop);
  await saveScreenshot(page, 'laptop-candidates', '符合参选条件吗');
  await saveInEnglish(page, 'laptop-candidates');
});

test('takes pictures of the operator’s checks', async ({ program }) => {
  const { page } = await sitDown(browser, program, await program.operator());
  await page.setViewportSize(PICTURE_SIZES.laptop);
  await page.getByRole('link', { name: '系统' }).click();
  await saveScreenshot(page, 'laptop-system', '自动备份');
  await saveInEnglish(page, 'laptop-system');
});

for (const { locale, folder } of [
  { locale: 'zh-CN', folder: CHINESE_README_FOLDER },
  { locale: 'en', folder: ENGLISH_FOLDER },
]) {
  test(`takes a picture of the front page (${locale})`, async () => {
    const front = await open('laptop', (await startTour()).origin, locale);
    await front.locator('.tour-five').waitFor();
    await writePicture(front, folder, 'laptop-front');
  });
}

test('takes pictures of a nomination’s preview', async ({ program }) => {
  const candidates = await open('phone', `/p/${poll}#/candidates`);
  const portrait = await candidates.request.get(
    (await candidates.locator('img.face').first().getAttribute('src')) ?? '',
  );
  const file = { name: 'portrait.jpg', mimeType: 'image/jpeg', buffer: await portrait.body() };

  const stage = await Stage.new(program);
  await stage.publishRoll();

  const page = await open('phone', `${program.url}${stage.page}#/nominate`);
  await press(page, '不用验证码');
  await fillSender(page, { unit: { building: '3', stair: '2', room: '101' }, name: 'Alex Smith' });
  await fillAnswers(page, { year: '1962' });
  await page.getByLabel('从相册选').setInputFiles(file);
  await press(page, '就用这张');

  await press(page, '改介绍');
  await page.getByLabel('简历').waitFor();
  const texts = ['Accountant', 'I have lived here for eight years.', 'Publish our accounts quarterly.'];
  for (const [index, text] of texts.entries()) await page.getByRole('textbox').nth(index).fill(text);
  await pressNext(page);
  await page.getByLabel('我同意公开').check();

  await saveInEnglish(page, 'phone-nominate');
});

test('takes pictures of an owner voting', async () => {
  const page = await open('phone', demo.slip());
  await saveScreenshot(page, 'phone-ballot', '这是您家的选票');
  await enterSmsCode(page);
  for (let place = 0; place < 5; place += 1) await page.locator('button.person').nth(place).click();
  await saveInEnglish(page, 'phone-choices');

  await pressNext(page);
  for (const item of [2, 3, 4]) {
    await page.locator('.step', { hasText: `第 ${item}` }).waitFor();
    await page.getByRole('radio').first().click();
    await pressNext(page);
  }
  await page.getByText('还没有投出').first().waitFor();
  await pressNext(page);
  await saveScreenshot(page, 'phone-receipt', '已投票，已计入');
  await saveScreenshot(await open('phone', `/p/${poll}`), 'phone-public', '正在投票');
  await saveScreenshot(await open('phone', `/p/${poll}#/check`), 'phone-check', '或者输入查票码');
});

test('takes pictures of the community page and My Home', async () => {
  const communityPage = await open('phone', `/e/${estate}`);
  // The bar loads last, and can be hidden only once it is there.
  await communityPage.locator('.demo-bar').waitFor();
  await saveScreenshot(communityPage, 'phone-estate', '正在投票');
  await saveInEnglish(communityPage, 'phone-community');

  const page = await open('phone');
  await press(page, '换角色');
  await press(page, /^我家/);
  await saveScreenshot(page, 'phone-home', '投没投过，这里不显示');
  await saveInEnglish(page, 'phone-home');
});

test('takes pictures of the canvasser’s page', async () => {
  const page = await signIn('phone', /^三长/);
  await press(page, /还有 \d+ 户/);
  await saveScreenshot(page, 'phone-stair', '已参加');
  await page.locator('.door', { hasText: '没人，再去' }).first().click();
  await saveScreenshot(page, 'phone-door', '家里没人');
  await saveInEnglish(page, 'phone-door');
});

test('takes pictures of the staff console during voting', async () => {
  const chair = await signIn('laptop', /^组长/);
  await saveScreenshot(chair, 'laptop-today', /急的在前|都不急/);
  await saveInEnglish(chair, 'laptop-today');
  await captureScreen(chair, `p/${poll}`, 'steps', '全部日程');
  await captureScreen(chair, 'people', 'people', '邀请人员');
  await captureScreen(chair, `p/${poll}/notices`, 'notices', '全部公告，按先后次序');
  await captureScreen(chair, `p/${poll}/opening`, 'opening', '保管人做钥匙');
  await captureScreen(chair, `p/${poll}/homes`, 'homes', '只看在外地的');

  const teller = await signIn('laptop', /^计票人/);
  await captureScreen(teller, `p/${poll}/envelopes`, 'envelopes', '下一个信封');
  await saveInEnglish(teller, 'laptop-envelopes');
});

test('takes pictures of the count and the result', async () => {
  const chair = await signIn('laptop', /^组长/);
  await press(chair, '跳到投票截止');
  await chair.getByRole('button', { name: '请大家开票计票' }).waitFor();
  await captureScreen(await signIn('laptop', /^计票人/), `p/${poll}/count`, 'count', /^开箱记录$|每个票箱的信封都扫完/);
  await press(chair, '请大家开票计票');
  chair.setDefaultTimeout(COUNT_TIMEOUT);
  await saveScreenshot(chair, 'laptop-result', /^表决有效/);
  await saveInEnglish(chair, 'laptop-result');
  await captureScreen(chair, `p/${poll}/filing`, 'filing', '街道怎么说');

  const auditor = await open('laptop', `/verify?poll=${poll}`);
  // Wait for any outcome, so that a failed download or check is reported instead of timing out.
  await auditor.locator('main .verdict, main .note.bad').first().waitFor({ timeout: COUNT_TIMEOUT });
  expect(await auditor.innerText('main')).toContain('全部检查通过');
  await saveScreenshot(auditor, 'laptop-verify', '全部检查通过');
  await saveInEnglish(auditor, 'laptop-verify');
});
