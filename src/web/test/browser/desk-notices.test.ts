/** Tests drafting, finalising and printing notices, and photographing them once posted. */
import type { Schema } from '../../src/base/asked.ts';
import { DAY } from '../../src/desk/local-time.ts';
import { readCodes } from './copier.ts';
import { confirmWarnings, inspect, sitDown } from './desk.ts';
import { expect, test as base } from './fixtures.ts';
import { axeViolations, open, shoot } from './site.ts';
import { HELPER, Stage } from './stage.ts';
import { SCAN } from './story.ts';
import { readCode } from './voter.ts';

interface Notice {
  readonly id: string;
  readonly digest?: string;
  readonly places: string[];
  readonly hung?: { readonly since?: string; readonly missing: string[] };
}
async function fetchNotice(stage: Stage): Promise<Notice> {
  const { items } = await stage.chair.ok<{ items: Schema<'Notice'>[] }>('GET', `${stage.path}/notices`);
  return stage.chair.ok('GET', `${stage.path}/notices/${(items as Notice[])[0]?.id}`);
}

const screenOf = ({ community, poll }: Stage): string => `/c/${community}/p/${poll}/notices`;

const test = base.extend<{ stage: Stage }>({
  stage: async ({ program }, use) => {
    const stage = await Stage.new(program);
    await stage.toAnnouncement();
    await use(stage);
  },
});

test('the meeting notice is drafted, finalised and posted', async ({ browser, program, stage }) => {
  await test.step('a draft is prefilled from the poll, points to what is missing, and is finalised after a full preview', async () => {
    const { page, complaints, outside, close } = await sitDown(browser, program, stage.chair, screenOf(stage));
    await page.getByText(/最晚 (?:\d+年)?\d+月\d+日/).waitFor();
    // Notices for later stages are hidden, and optional ones are collapsed.
    expect(await page.locator('main').innerText()).not.toMatch(/还没到时候|结果公示|产生办法/);
    await inspect(page, 'notices');
    await page.getByRole('button', { name: '起草' }).first().click();
    await expect(page.getByLabel('贴在哪里')).toHaveValue('3栋公告栏');
    await inspect(page, 'notice-draft');
    await page.getByRole('button', { name: '修改文字' }).click();
    // The contact details are prefilled from the poll.
    await page.getByRole('textbox', { name: '异议' }).waitFor();
    expect(await page.getByRole('textbox', { name: '异议' }).inputValue()).toContain(
      '受理人：王书记；地点：社区服务站；电话：0431-88880000',
    );
    await inspect(page, 'notice-editor');

    const known = await page.getByRole('textbox', { name: '异议' }).inputValue();
    expect(known).toMatch(/请在投票开始（.+）前/);
    await page.getByRole('textbox', { name: '异议' }).fill(known.replace(/投票开始（.+）前/, '【请填写】前'));
    await expect(page.locator('.draft-preview')).not.toContainText('请在投票开始（');
    await page.getByRole('button', { name: '保存', exact: true }).click();
    // The console suggests a deadline. Without one, the notice cannot be finalised, and the empty field gets focus.
    await page.getByLabel('有异议的，哪天以前提').fill('');
    await expect(page.locator('.paper mark')).toHaveText(['【请填写】']);
    await page.getByRole('button', { name: '读过了，定稿' }).click();
    await page.getByLabel('有异议的，哪天以前提').and(page.locator(':focus')).waitFor();
    await page.keyboard.type('投票开始');
    await page.getByLabel('贴在哪里').fill('3栋公告栏\n小区东门\n西门');
    await page.getByRole('button', { name: '保存草稿' }).click();
    await page.getByText('草稿已经保存').waitFor();
    expect((await fetchNotice(stage)).places).toEqual(['3栋公告栏', '小区东门', '西门']);
    await page.getByText('一个字也不能再改').waitFor();
    await expect(page.locator('.paper')).toContainText('请在投票开始前向筹备组书面提出');
    expect(await axeViolations(page)).toEqual([]);
    await page.getByRole('button', { name: '读过了，定稿' }).click();
    await page.getByRole('button', { name: '关闭' }).click();
    await page.getByText('3 个位置，0 个已拍照').waitFor();
    expect(await readCode(page, page.locator('.to-phone svg').first())).toBe(page.url());
    expect(await axeViolations(page)).toEqual([]);

    const previewed = await page.locator('.paper [class^=as-]').allTextContents();
    const countPages = async (): Promise<number | undefined> =>
      (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)?.length;
    await page.getByRole('button', { name: '另印一份全文' }).click();
    await page.locator('.notice').getByRole('heading', { name: '湖光示范小区业主大会会议公告' }).waitFor();
    expect(await page.locator('.notice .text, .notice h2').allTextContents()).toEqual(previewed);
    expect(await readCodes(page.locator('.notice'), 'meeting', 'print')).toEqual([program.url + stage.page]);
    expect(await countPages()).toBe(await page.locator('.sheet-paper .page').count());
    await page.getByRole('button', { name: '关闭' }).click();
    await page.getByRole('button', { name: '打印', exact: true }).click();
    await page.getByRole('heading', { name: '表决事项全文' }).waitFor();
    await expect(page.locator('.notice')).toHaveCount(3);
    await expect(page.locator('.notice', { hasText: '全部附件贴在小区东门' })).toHaveCount(2);
    expect([complaints, outside]).toEqual([[], []]);
    await close();
  });

  await test.step('a canvasser uploads a photo of each location, even after losing the signal', async () => {
    const canvasser = await stage.chair.brings(stage.community, 'canvasser');
    const { page, complaints, close } = await sitDown(browser, program, canvasser, screenOf(stage));
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('link', { name: '去张贴、拍照' }).click();
    await page.getByText('0 个已拍照').waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    const photo = { name: 'a.jpg', mimeType: 'image/jpeg', buffer: await page.screenshot({ type: 'jpeg' }) };
    // Nothing says which two of the three locations these photos show.
    await page.getByLabel('一次上传多张照片').setInputFiles([photo, photo]);
    await page.getByText('没有上传：选了 2 张').waitFor();
    expect((await fetchNotice(stage)).hung?.missing).toHaveLength(3);

    await page.getByLabel('一次上传多张照片').setInputFiles(['西门.jpg', '3.jpg'].map((name) => ({ ...photo, name })));
    await page.getByText('3 个位置，2 个已拍照').waitFor();
    expect((await fetchNotice(stage)).hung?.missing).toEqual(['小区东门']);

    await page.context().setOffline(true);
    await page.getByLabel(/拍照\s*小区东门/).setInputFiles(photo);
    await page.getByText('照片还在').waitFor();
    await page.context().setOffline(false);
    await page.getByRole('button', { name: '再传一次' }).click();
    await page.getByText('每个位置都有照片了').waitFor();
    expect((await fetchNotice(stage)).hung?.since).toBeTruthy();
    const { next } = await stage.chair.ok<Schema<'PollRoad'>>('GET', `${stage.path}/road`);
    expect(next?.blockers.map(({ code }) => code)).not.toContain('notice_not_posted');

    // Correcting a photo does not move the time of posting.
    const posted = await fetchNotice(stage);
    await program.wait(120);
    await Promise.all([
      page.waitForResponse(/postings\?place/),
      page.getByLabel('传错了，重传 西门').setInputFiles(SCAN),
    ]);
    const log = await stage.chair.ok<{ items: Schema<'Posting'>[] }>(
      'GET',
      `${stage.path}/notices/${posted.id}/postings`,
    );
    expect(log.items.map(({ place }) => place)).toEqual(['西门', '3栋公告栏', '小区东门', '西门']);
    expect((await fetchNotice(stage)).hung?.since).toBe(posted.hung?.since);

    await shoot(page, 'notice-posted');
    await page.getByRole('button', { name: '看照片 小区东门' }).click();
    await page.getByRole('dialog').getByRole('img').waitFor();
    expect(await axeViolations(page)).toEqual([]);
    expect(complaints).toEqual([]);
    await close();
  });
});

test('notices in one round are finalised only when all are complete, and share a print job and photos', async ({
  browser,
  program,
  stage,
}) => {
  const { page, complaints, close } = await sitDown(
    browser,
    program,
    stage.chair,
    `${screenOf(stage)}/write/counting,reminder`,
  );
  const finalise = page.getByRole('button', { name: '都读过了，一起定稿' });
  await finalise.click();
  await page.getByLabel('计票人有谁').and(page.locator(':focus')).waitFor();
  const paths =
    page
      .url()
      .split('/')
      .pop()
      ?.split(',')
      .map((id) => `${stage.path}/notices/${id}`) ?? [];
  for (const path of paths) expect(await stage.chair.ok('GET', path)).not.toHaveProperty('digest');
  await inspect(page, 'notice-round');

  await page.getByLabel('计票人有谁').fill('刘敏、陈志远');
  await page.getByLabel('什么时候开箱').fill('次日 9 点');
  await page.getByLabel('在哪里举行').fill('门卫室');
  await page.getByLabel('贴在哪里').fill('西门');
  await finalise.click();
  await page.locator('.sheet-paper').getByText('刘敏、陈志远').waitFor();
  const pdf = await page.pdf({ preferCSSPageSize: true });
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);
  await page.getByRole('button', { name: '关闭' }).click();
  await inspect(page, 'notice-round-final');

  // The signal is lost after the photo has been recorded for the first notice.
  await page.route(new RegExp(`${paths[1]}/postings\\?place`), (route) => route.abort(), { times: 1 });
  await page.getByLabel(/拍照\s*西门/).setInputFiles(SCAN);
  await page.getByRole('button', { name: '再传一次' }).click();
  await page.getByText('每个位置都有照片了').waitFor();

  const postings = await Promise.all(
    paths.map((path) => stage.chair.ok<{ items: unknown[] }>('GET', `${path}/postings`)),
  );
  expect(postings.map(({ items }) => items.length)).toEqual([1, 1]);
  expect(complaints).toEqual([]);
  await close();
});

test('the first notice asks once for the contact and the group’s founding date, and is public while the poll is a draft', async ({
  browser,
  program,
  stage,
}) => {
  const polls = `/api/v1/communities/${stage.community}/polls`;
  const body = { title: '还在筹备的表决', items: [{ type: 'matter', subject: 'other_major', title: '是否起诉' }] };
  const { id } = await stage.chair.ok<{ id: string }>('POST', polls, { body });

  const { page, complaints, close } = await sitDown(
    browser,
    program,
    stage.chair,
    `/c/${stage.community}/p/${id}/notices/write/group_formed`,
  );

  const answers = {
    筹备组哪天成立的: '2026-03-02',
    联系地点: '门卫室',
    联系电话: '12345',
    '有异议的，哪天以前提': '3月9日',
    联系人: '李大姐',
  };
  await page.getByLabel('联系人').waitFor();
  expect(await page.locator('form.draft .field > label').allInnerTexts()).toEqual([
    '贴在哪里',
    ...Object.keys(answers),
  ]);
  await inspect(page, 'notice-gaps');

  for (const [label, text] of Object.entries(answers)) await page.getByLabel(label).fill(text);
  // The answers survive a visit to the editor.
  await page.getByRole('button', { name: '修改文字' }).click();
  await page.getByRole('button', { name: '取消' }).click();
  expect(await page.getByLabel('有异议的，哪天以前提').inputValue()).toBe('3月9日');
  await page.getByLabel('有异议的，哪天以前提').fill('3月10日');

  await page.getByLabel('筹备组哪天成立的').fill('0202-03-01');
  await expect(page.locator('.paper')).toContainText('已于【请填写】');
  await expect(page.locator('.field.wrong')).toHaveCount(0);

  for (const day of ['2099-12-20', '61220-02-02', '0026-03-01']) {
    await page.getByLabel('筹备组哪天成立的').fill(day);
    await page.getByRole('button', { name: '读过了，定稿' }).click();
    await page.getByText('请核对年份：要填今天或以前的日期。').waitFor();
    await expect(page.getByLabel('筹备组哪天成立的')).toBeFocused();
  }
  await page.getByLabel('筹备组哪天成立的').fill('2026-03-01');

  await expect(page.locator('.paper')).toContainText(/已于2026年3月1日成立[^]*3月10日/);
  await page.getByRole('button', { name: '读过了，定稿' }).click();
  await page.getByRole('button', { name: '关闭' }).click();
  await page.getByText('0 个已拍照').waitFor();
  await shoot(page, 'notice-final');

  expect((await stage.chair.ok<Schema<'Poll'>>('GET', `${polls}/${id}`)).contact).toMatchObject({
    name: '李大姐',
    phone: '12345',
    place: '门卫室',
  });
  expect(await stage.chair.ok('GET', `/api/v1/communities/${stage.community}`)).toMatchObject({
    group_formed_on: '2026-03-01',
  });
  expect(complaints).toEqual([]);
  await close();

  const owner = await open(browser, `${program.url}/p/${id}`, { width: 390, height: 844 });
  await owner.page.getByText('业主名册还没有公布').waitFor();
  const link = owner.page.getByRole('link', { name: /筹备组成立公告/ });
  await link.waitFor();
  await shoot(owner.page, 'public-first-notice');
  await link.click();
  await owner.page.getByText('受理人：李大姐；地点：门卫室；电话：12345').waitFor();
  expect(await axeViolations(owner.page)).toEqual([]);
  await owner.context.close();
});

for (const [reading, isFinalised] of [
  ['has not read them', false],
  ['has read them, but unticks the box', false],
  ['has read them', true],
] as const)
  test(`a step ${isFinalised ? 'finalises' : 'only drafts'} its notices if the chair ${reading}`, async ({
    browser,
    program,
  }) => {
    const stage = await Stage.new(program);
    await stage.says(HELPER);
    await stage.importRoll();
    const community = `/api/v1/communities/${stage.community}`;
    const { name, address, rules, time_zone: zone } = await stage.chair.ok<Schema<'Community'>>('GET', community);
    const formed = new Date((await program.now()) - DAY).toISOString().slice(0, 10);
    await stage.chair.change(
      'PUT',
      community,
      { name, address, rules, time_zone: zone, group_formed_on: formed },
      community,
    );

    const { page, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}`);
    await page.getByRole('button', { name: /公布业主名册$/ }).click();

    const dialog = page.getByRole('dialog');
    const box = dialog.getByLabel('同时定稿');
    await expect(box).toBeChecked();
    const previewed = await dialog.locator('.paper [class^=as-]').allTextContents();
    if (reading.includes('unticks')) await box.uncheck();
    if (isFinalised) await box.scrollIntoViewIfNeeded();
    await confirmWarnings(page);
    await dialog.getByRole('button', { name: '公布业主名册', exact: true }).click();

    if (isFinalised) {
      await expect(page.locator('.sheet-paper .notice')).toHaveCount(3);
      expect(await page.locator('.notice .text, .notice h2').allTextContents()).toEqual(previewed);
    } else {
      await expect(page.getByRole('button', { name: /定稿$/ })).toBeEnabled();
      expect(await fetchNotice(stage)).not.toHaveProperty('digest');
    }
    await close();
  });
