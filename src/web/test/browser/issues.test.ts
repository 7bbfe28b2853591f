/** Follows an owner's report of a leak to the chair and the property company, and their reply back to the owner. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { goTo, inspect, open as openDesk, sitDown } from './desk.ts';
import { Estate } from './estate.ts';
import { ENGINES, expect, SPRING, test } from './fixtures.ts';
import { proveOwner } from './identity.ts';
import { PASSWORD } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, open, shoot } from './site.ts';
import { SCAN } from './story.ts';

/** Checks that the copy button puts the picture on the clipboard, or shows advice if the browser refuses. */
async function copyGroupPicture(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: '复制图片' });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await button.click();
  await page.getByRole('status').filter({ hasText: '图片已复制' }).waitFor();
  const copied = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    const picture = item && (await createImageBitmap(await item.getType('image/png')));
    return [picture?.width, picture?.height];
  });
  const shown = page.getByRole('img', { name: '发到业主群的图片' });
  expect(copied).toEqual(await shown.evaluate((own: HTMLImageElement) => [own.naturalWidth, own.naturalHeight]));

  // A page that is not served by HTTPS has no clipboard.
  await page.evaluate(
    () => void Object.defineProperty(navigator, 'clipboard', { value: undefined, configurable: true }),
  );
  await button.click();
  await page.getByRole('status').filter({ hasText: '请点“保存图片”' }).waitFor();
  await page.evaluate(() => Reflect.deleteProperty(navigator, 'clipboard'));
}

async function inspectPhone(page: Page, name: string): Promise<void> {
  await shoot(page, `issues-${name}`);
  expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(390);
  expect(await axeViolations(page), name).toEqual([]);
}

const RESOLUTION = '请物业在月底前重做 3 栋屋顶的防水。';

/** Holds a meeting at which all members attend and agree, and posts the outcome. */
async function holdMeeting({ chair, path }: Estate, id: string): Promise<void> {
  const address = `${path}/meetings/${id}`;
  const read = (): Promise<Schema<'CommitteeMeeting'>> => chair.ok<Schema<'CommitteeMeeting'>>('GET', address);
  const ifMatch = async (): Promise<Record<string, string>> => ({ 'If-Match': `"${(await read()).version}"` });
  const present = (await read()).members.map((member) => member.id);
  const body = { present, guests: '', resolutions: [{ text: RESOLUTION, agreed: present }] };
  await chair.ok('PUT', `${address}/minutes`, { body, headers: await ifMatch() });
  await chair.ok('POST', `${address}/scans`, { raw: SCAN.buffer });
  await chair.ok('POST', `${address}/notice`, { headers: await ifMatch() });
}

test.use({ serveOptions: SPRING });

test('a photo that fails does not hold back the next one', async ({ browser, startProgram }) => {
  const program = await startProgram();
  const estate = await Estate.create(program);
  const { name, phone } = estate.findOwner('3', '601');
  const { page, context } = await open(browser, `${program.url}${estate.page}#/issues/new`);

  await page.getByLabel('什么事').fill('卧室顶上一下雨就滴水。');
  await page.getByLabel('拍照').setInputFiles({ ...SCAN, buffer: Buffer.from('not a picture') });
  await page.getByText('这个文件打不开').waitFor();
  for (const position of [1, 2]) {
    await page.getByLabel('拍照').setInputFiles(SCAN);
    await page.getByRole('img', { name: `照片 ${position}` }).waitFor();
  }
  await page.getByLabel('您的姓名').fill(name);
  await page.getByLabel('您家的房号').fill('3-1-601');
  await page.getByLabel('怎么联系您').fill(phone);
  await page.getByRole('checkbox', { name: '房号' }).check();

  let uploads = 0;
  await page.route('**/issues/*/photos', (route) => {
    uploads += 1;
    return uploads === 1 ? route.abort() : route.fallback();
  });
  await page.getByRole('button', { name: '提交' }).click();
  await page.getByText('有照片没有传上去').waitFor();
  expect(uploads).toBe(2);
  await context.close();
});

for (const engine of ENGINES) {
  test(`an owner reports a leak and receives a reply (${engine})`, async ({ browser, startProgram }) => {
    const program = await startProgram({ engine });
    const estate = await Estate.create(program);
    const { name, phone } = estate.findOwner('3', '601');

    const owner = await open(browser, program.url + estate.page);
    await owner.page.getByRole('link', { name: '报修、提问题' }).click();
    await owner.page.getByText('急事请直接打电话').waitFor();
    await owner.page.getByLabel('什么事').fill(`我是${name}，卧室顶上一下雨就滴水。`);
    await owner.page
      .getByLabel('拍照')
      .setInputFiles({ name: 'leak.png', mimeType: 'image/png', buffer: await owner.page.screenshot() });
    await owner.page.getByLabel('您的姓名').fill(name);
    await owner.page.getByLabel('您家的房号').fill('3-1-601');
    await owner.page.getByLabel('怎么联系您').fill(phone.slice(0, 10));

    await owner.page.getByRole('button', { name: '提交' }).click();
    await owner.page.getByRole('alert').getByText('还没有提交').waitFor();
    await expect.poll(() => inSight(owner.page.getByRole('checkbox', { name: '房号' }))).toBe(1);
    await shoot(owner.page, 'issue-reminder');
    await owner.page.getByRole('button', { name: '提交' }).click();
    await owner.page.getByText('手机号是 11 位').waitFor();

    await owner.page.getByLabel('怎么联系您').fill(phone);
    await owner.page.getByRole('checkbox', { name: '房号' }).check();
    await inspectPhone(owner.page, 'form');
    await owner.page.getByRole('button', { name: '提交' }).click();
    // A tenant cannot view the report again later, so the page suggests a screenshot.
    await owner.page.getByRole('status').getByText('请现在截屏').waitFor();
    await owner.page.getByRole('status').getByText('卧室顶上一下雨就滴水').waitFor();
    await inspectPhone(owner.page, 'received');

    await owner.page.getByRole('link', { name: '看进展' }).click();
    await owner.page.getByText('等待受理').waitFor();
    await owner.page.getByText('2026年3月12日').waitFor();

    // The report goes unread for eleven days.
    await program.wait(11 * 86_400);
    const chair = await sitDown(browser, program, estate.chair);
    const dialog = chair.page.getByRole('dialog');
    await chair.page
      .getByText(/已逾期/)
      .first()
      .waitFor();
    await goTo(chair.page, '小区事务', '议事厅');
    await chair.page.getByText('已超期').waitFor();
    await chair.page.getByRole('button', { name: '看全文，受理' }).click();
    await dialog.getByText(phone).waitFor();
    await dialog.getByRole('img', { name: '照片 1' }).waitFor();
    expect(await inSight(dialog.getByLabel('进展或答复'))).toBe(1);
    await dialog.getByLabel('提的是什么').fill(`${name}家屋顶漏水`);
    await dialog.getByLabel('物业', { exact: true }).check();
    await dialog.getByText('物业还没有账号，看不到这个问题').waitFor();
    await dialog.getByText(/对公示内容的异议，最晚 3月9日要答复.*第 81 条/).waitFor();
    await dialog.getByLabel('答复期限').fill('2026-03-20');
    await dialog.getByRole('button', { name: '受理并公开' }).click();
    await dialog.getByText('这里有提出人的姓名或电话').waitFor();
    await dialog.getByLabel('提的是什么').fill('3 栋屋顶漏水');
    await inspect(chair.page, 'issue-dialog');
    await dialog.getByRole('button', { name: '受理并公开' }).click();
    await chair.page.getByText('已过原定期限').waitFor();
    await inspect(chair.page, 'issues');

    async function startFollowUp(button: string): Promise<void> {
      await goTo(chair.page, '小区事务', '议事厅');
      await chair.page.getByRole('button', { name: '看全文，答复' }).click();
      await dialog.getByRole('button', { name: button }).click();
      // The dialog has a form too.
      await dialog.waitFor({ state: 'detached' });
    }

    await goTo(chair.page, '小区事务', '议事厅');
    await chair.page.getByRole('button', { name: '看全文，答复' }).click();
    await dialog.getByRole('button', { name: '发起意见调查' }).waitFor();
    expect(await dialog.getByRole('button', { name: '提交业委会会议' }).count(), 'there is no committee yet').toBe(0);

    const members = ['赵一', '钱二', '孙三', '李四', '周五'].map((member, index) => ({
      name: member,
      office: index === 0 ? 'director' : 'member',
    }));
    await estate.chair.signIn();
    await estate.chair.ok('POST', `${estate.path}/terms`, {
      body: { starts_on: '2025-01-01', ends_on: '2029-12-31', seats: 5, members },
    });
    await chair.page.reload();

    await startFollowUp('提交业委会会议');
    expect(await chair.page.getByLabel('议程', { exact: true }).inputValue()).toBe('3 栋屋顶漏水\n');
    await chair.page.getByLabel('开会日期').fill('2026-03-13');
    await chair.page.getByLabel('地点').fill('社区活动室');
    await chair.page.getByRole('button', { name: '保存，下一步' }).click();
    await chair.page.getByRole('button', { name: '公告议程' }).waitFor();
    await holdMeeting(estate, chair.page.url().split('/').pop() ?? '');

    await startFollowUp('发起意见调查');
    await chair.page.getByRole('button', { name: '您认为这件事要不要办？' }).click();
    await chair.page.getByRole('button', { name: '下一步：预览' }).click();
    await chair.page.getByRole('button', { name: '发布' }).click();
    await chair.page.getByRole('heading', { name: '通知业主' }).waitFor();
    await chair.page.getByRole('img', { name: '发到业主群的图片' }).waitFor();
    const survey = (await chair.page.getByLabel('发到业主群的话').inputValue()).split('/').pop() ?? '';
    await inspect(chair.page, 'group-post-list');
    await copyGroupPicture(chair.page);

    await goTo(chair.page, '小区事务', '公告栏');
    await chair.page.getByRole('button', { name: '发到业主群' }).click();
    expect(await dialog.getByLabel('发到业主群的话').inputValue()).toMatch(
      new RegExp(`^【湖光示范小区】小区主页\n.*\n.*${estate.page}$`),
    );
    await inspect(chair.page, 'group-post');
    await chair.page.keyboard.press('Escape');

    await startFollowUp('发起表决');
    await chair.page.getByRole('radio', { name: /^使用维修资金/ }).check();
    await chair.page.getByLabel('电话').fill('0431-88880000');
    await chair.page.getByLabel(/^在哪里/).fill('门卫室');
    await chair.page.locator('form .button.main').click();
    await chair.page.waitForURL(/\/items$/);
    await chair.page.getByText('3 栋屋顶漏水').first().waitFor();

    await goTo(chair.page, '小区事务', '议事厅');
    await chair.page.getByRole('button', { name: '看全文，答复' }).click();
    await dialog.getByText(`${RESOLUTION} 通过`).waitFor();
    await dialog.getByRole('button', { name: '写进答复' }).click();
    await shoot(chair.page, 'desk-issue-outcome');
    await dialog.getByRole('button', { name: '保存并公开' }).click();
    await dialog.waitFor({ state: 'detached' });
    await chair.page.getByRole('button', { name: '看全文，答复' }).click();
    await dialog.getByRole('link', { name: '去邀请' }).click();
    await dialog.waitFor({ state: 'detached' });
    await chair.page.getByRole('button', { name: /邀请/ }).click();
    await dialog.getByRole('radio', { name: /^物业/ }).check();
    // A chair cannot invite another chair.
    const countOffers = (role: string) => dialog.locator(`input[name="role"][value="${role}"]`).count();
    expect([await countOffers('member'), await countOffers('chair')]).toEqual([1, 0]);
    const invited = chair.page.waitForResponse(
      (response) => response.url().endsWith('/invitations') && response.status() === 201,
    );
    await dialog.locator('.button.main').click();
    const link = new URL(((await (await invited).json()) as { link: string }).link);

    const company = await openDesk(browser, program, link.pathname + link.hash);
    await company.page.setViewportSize({ width: 390, height: 844 });
    await company.page.getByText('湖光示范小区：物业').waitFor();
    await company.page.getByLabel('姓名').fill('绿园物业小赵');
    await company.page.getByLabel('登录名').fill('lvyuan');
    await company.page.getByLabel('密码', { exact: true }).fill(PASSWORD);
    await company.page.getByRole('button', { name: '加入' }).click();
    await company.page.getByText('3 栋屋顶漏水').waitFor();
    await inspectPhone(company.page, 'company');
    await company.page.getByRole('button', { name: '看全文，答复' }).click();
    await company.page.getByText('我是***，卧室顶上一下雨就滴水。').waitFor();
    await company.page.getByRole('img', { name: '照片 1' }).waitFor();
    const seen = await company.page.locator('body').innerText();
    expect(['3-1-601', name, phone].map((detail) => seen.includes(detail))).toEqual([true, false, false]);
    expect(seen).toContain('提出人的联系方式、姓名不显示');
    await company.page.getByLabel('进展或答复').fill('已修好，住户已验收。');
    await company.page.getByLabel('办结这个问题').check();
    await inspectPhone(company.page, 'company-dialog');
    await company.page.getByRole('button', { name: '提交答复' }).click();
    await company.page.getByText('没有在办的问题').waitFor();

    // The owner withheld her name, so only she can read the reply until the chair approves it.
    const early = await owner.context.newPage();
    await early.goto(`${program.url}${estate.page}#/issues/1`);
    await early.getByText('已修好，住户已验收。').waitFor();
    await early.getByText('这条答复还没有公开').waitFor();
    await early.close();

    const peopleUrl = chair.page.url();
    await chair.page.reload();
    await goTo(chair.page, '小区事务', '议事厅');
    await chair.page.getByRole('listitem').filter({ hasText: '答复等待审核' }).getByRole('button').click();
    await dialog.getByText('已修好，住户已验收。').waitFor();
    await dialog.getByRole('button', { name: '同意公开' }).click();
    await dialog.getByText('这条答复还没有公开').waitFor({ state: 'detached' });
    await chair.page.goto(peopleUrl);

    // The owner scans the stairwell's QR code again, which opens a new tab.
    const again = await owner.context.newPage();
    await again.goto(`${program.url}${estate.page}#/issues`);
    await again.getByRole('heading', { name: '我提的' }).waitFor();
    await again.getByText('0 件还没办完，1 件已办结').waitFor();
    await inspectPhone(again, 'list');
    await again.getByRole('link', { name: /3 栋屋顶漏水.*物业：已修好，住户已验收。.*已办结/ }).click();
    await again.getByText('已提交业主大会表决').waitFor();
    expect(await again.getByRole('link', { name: '已提交业委会会议' }).getAttribute('href')).toMatch(/^#\/board\/./);
    await again.getByText('表决结果：5 人同意，通过').waitFor();
    await again.getByText(`2026年3月13日业主委员会会议表决（通过）：${RESOLUTION}`).waitFor();
    await inspectPhone(again, 'one');
    await again.getByRole('link', { name: /已发起意见调查.*进行中/ }).click();
    await again.getByRole('heading', { name: '3 栋屋顶漏水', level: 1 }).waitFor();
    await again.goto(program.url + estate.page);
    await again.getByRole('link', { name: /3 栋屋顶漏水.*已办结/ }).waitFor();
    await inspectPhone(again, 'home');

    // After sign-in, the issue is matched to the owner by name and phone number. An objection does not ask for them
    // again.
    await again.goto(`${program.url}${estate.page}#/me`);
    await proveOwner(again, program, estate.findOwner('3', '601'));
    await again.getByRole('link', { name: /用我的名字提的：3 栋屋顶漏水.*未确认是本人/ }).click();
    await again.getByText(`我是${name}，卧室顶上一下雨就滴水。`, { exact: true }).waitFor();
    await again.goto(`${program.url}${estate.page}#/issues/list/${survey}`);
    await again.getByLabel('您的异议').fill('问题问得不全。');
    await again.getByRole('button', { name: `以${name}的名义提交` }).waitFor();
    await inspectPhone(again, 'signed-in');
    await again.getByRole('button', { name: `以${name}的名义提交` }).click();
    await again.getByText('不用记编号').waitFor();
    await again.getByRole('link', { name: '看进展' }).click();
    await again.getByRole('link', { name: '补充', exact: true }).click();
    await again.getByLabel('还要说什么').fill('还该问问费用。');
    await again.getByRole('button', { name: `以${name}的名义提交` }).click();
    await again.getByText(/问题问得不全。[^]*补充】还该问问费用。/).waitFor();
    await inspectPhone(again, 'own-words');
    await again.getByRole('link', { name: '撤回异议' }).click();
    await again.getByRole('heading', { name: '要撤回这条异议吗？' }).waitFor();
    await inspectPhone(again, 'withdraw');
    await again.getByRole('button', { name: `以${name}的名义撤回` }).click();
    await again.getByText('已撤回', { exact: true }).waitFor();

    await chair.page.reload();
    await chair.page.getByRole('listitem').filter({ hasText: '绿园物业小赵' }).getByRole('button').click();
    await dialog.locator('.button.danger').click();
    await chair.page.getByText('绿园物业小赵不再是物业').waitFor();
    await company.page.reload();
    await company.page.locator('p.empty').waitFor();
    expect(await company.page.getByText('交给物业办的问题').count()).toBe(0);

    // A chair can step down once there is another.
    expect(await chair.page.getByRole('button', { name: '不再当主任' }).count()).toBe(0);
    await estate.operator.signIn();
    await estate.operator.brings(estate.community, 'chair');
    await chair.page.reload();
    await chair.page.getByRole('button', { name: '不再当主任' }).click();
    await dialog.getByText('这是您本人').waitFor();
    await shoot(chair.page, 'desk-step-down');
    await dialog.getByRole('button', { name: '撤销身份：主任' }).click();
    await chair.page.locator('p.empty').waitFor();
    expect((await estate.chair.ask('GET', estate.path)).status).toBe(404);

    expect([owner.complaints, chair.complaints, company.complaints]).toEqual([[], [], []]);
    await Promise.all([owner.context.close(), chair.close(), company.close()]);
  });
}
