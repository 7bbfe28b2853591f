/** Tests petitions from the viewpoints of the initiator, a neighbour, the chair and the subdistrict office. */
import { readFile } from 'node:fs/promises';
import type { Browser, Locator, Page } from '@playwright/test';
import { goTo, inspect, open, sitDown, type Clerk } from './desk.ts';
import { PHONE, tap } from './doors.ts';
import { Estate, OWNERS, type Owner } from './estate.ts';
import { ENGINES, expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { askForCode, fillFlat, findFlatField, proveOwner, readOtherWays } from './identity.ts';
import { drawSignature } from './lists.ts';
import { makeOld } from './oldest.ts';
import type { Person, Program } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, shoot, tooSmall } from './site.ts';

const DEMAND = '业委会两年没有公布公共收益，请开会决定是否审计。';

function track(clerk: Clerk): Page {
  onTestFinished(async () => {
    await clerk.close();
    expect([...clerk.complaints, ...clerk.outside]).toEqual([]);
  });
  return clerk.page;
}

async function openOnPhone(browser: Browser, program: Program, address: string): Promise<Page> {
  const context = await browser.newContext({ ...PHONE, viewport: { width: 390, height: 844 } });
  await makeOld(context);
  return track(await open(browser, program, address, context));
}

async function openTab(browser: Browser, program: Program, person: Person): Promise<Page> {
  const page = track(await sitDown(browser, program, person));
  await goTo(page, '小区事务', '联名');
  return page;
}

async function inspectPhone(page: Page, name: string): Promise<void> {
  await shoot(page, `petition-${name}`);
  expect([await axeViolations(page), await tooSmall(page)], name).toEqual([[], []]);
}

/** Whether `part` is fully visible above the fixed buttons on a small phone, without scrolling. */
async function isInSight(page: Page, part: Locator): Promise<boolean> {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.evaluate(() => scrollTo(0, 0));
  const box = await part.boundingBox();
  const foot = page.locator('.foot');
  const limit = (await foot.count()) > 0 ? (await foot.boundingBox())?.y : 640;
  await page.setViewportSize({ width: 390, height: 844 });
  return box !== null && box.y + box.height <= (limit ?? 0);
}

/**
 * Taps a button and immediately taps the main button that replaces it. Runs in the page, because a busy machine would
 * delay a real second tap.
 */
const tapTwice = (button: Locator): Promise<void> =>
  button.evaluate(async (first) => {
    const createTap = (): Event =>
      new PointerEvent('click', { bubbles: true, cancelable: true, detail: 2, pointerType: 'touch' });
    await new Promise((resolve) => setTimeout(resolve, 500));
    const one = createTap();
    const other = createTap();
    first.dispatchEvent(one);
    await new Promise((resolve) => setTimeout(resolve, 10));
    if (document.querySelector('.foot .main')?.dispatchEvent(other) !== false)
      throw new Error('the second tap was not dropped');
  });

const follow = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('link', { name }).first().click();

async function readProgress(page: Page): Promise<string[]> {
  await page.locator('.meter').first().waitFor();
  return (await page.locator('p:has(+ .meter)').allInnerTexts()).map((text) => text.replace(/\s+/g, ' '));
}

async function fillIn(page: Page, { unit, name }: Owner): Promise<void> {
  await fillFlat(page, unit);
  await page.getByLabel('业主姓名').fill(name);
}

async function enter(page: Page, owner: Owner): Promise<void> {
  await fillIn(page, owner);
  await tap(page, '登记');
  await page.getByText(new RegExp(`已登记：.*${owner.unit.room} ${owner.name}`)).waitFor();
}

async function queueSignature(page: Page, owner: Owner): Promise<void> {
  await fillIn(page, owner);
  await tap(page, '登记');
  await page.getByText(new RegExp(`先存在手机里了：.*${owner.unit.room} ${owner.name}`)).waitFor();
}

test.use({ serveOptions: SPRING });

for (const engine of ENGINES) {
  test(`a petition is submitted once it reaches 20% by both area and people (${engine})`, async ({
    browser,
    startProgram,
  }) => {
    const program = await startProgram({ engine });
    const estate = await Estate.create(program);
    const supervisor = await estate.operator.brings(estate.community, 'supervisor');
    const initiator = estate.findOwner('5', '101');

    const phone = await openOnPhone(browser, program, estate.page);
    await follow(phone, /^发起联名/);
    await phone.getByLabel('提议召开业主大会临时会议').check();
    await phone.getByText('人数要达到 6 人，面积也要达到 483.24 ㎡').waitFor();
    await phone.getByLabel(/^说几句/).fill(DEMAND);
    await inspectPhone(phone, 'new');
    await tap(phone, '下一步');

    await findFlatField(phone).fill('101');
    await phone.getByText('请连楼栋、单元一起写').waitFor();
    await findFlatField(phone).fill('5-1-1');
    await phone.getByRole('option', { name: '5栋1单元101' }).waitFor();
    await inspectPhone(phone, 'who');
    await findFlatField(phone).press('ArrowDown');
    await findFlatField(phone).press('Enter');
    expect(await findFlatField(phone).inputValue()).toBe('5栋1单元101');

    await tap(phone, '按楼栋选');
    await phone.getByRole('combobox', { name: '楼栋' }).selectOption({ label: '3栋' });
    await phone.getByRole('combobox', { name: '哪一户' }).selectOption({ label: '1单元203' });
    expect(await findFlatField(phone).inputValue()).toBe('3栋1单元203');
    await tap(phone, '按楼栋选');
    expect(await isInSight(phone, phone.getByLabel('业主姓名'))).toBe(true);
    await phone.getByText('页面上不写您的房号和姓名').waitFor();

    await proveOwner(phone, program, initiator, { button: '签名并发起' });
    await phone.getByRole('img', { name: '联名的二维码' }).waitFor();
    await inspectPhone(phone, 'opened');
    expect(await isInSight(phone, phone.getByRole('heading', { name: '发起成功' }))).toBe(true);

    const link = phone.url().replace(program.url, '');
    const sheet = await openOnPhone(
      browser,
      program,
      (await phone.getByRole('link', { name: '打印签名纸' }).getAttribute('href')) ?? '',
    );
    await sheet.getByText(DEMAND).waitFor();
    await sheet.setViewportSize({ width: 800, height: 1200 });
    await shoot(sheet, 'petition-sheet');

    // The initiator's URL is also the link for neighbours, who see neither names nor areas.
    const neighbour = await openOnPhone(browser, program, link);
    expect(await readProgress(neighbour)).toEqual(['人数 1 人 3.3% 还差 5 人']);
    expect(await neighbour.locator('.threshold').allInnerTexts()).toEqual(['要达到 6 人']);
    await neighbour
      .getByText(/业委会看不到谁发起、谁签名.*只有发起人和街道、社区的监督人员能看到.*管这个网站的人/)
      .waitFor();
    expect(await neighbour.locator('main').innerText()).not.toContain(initiator.name);
    await inspectPhone(neighbour, 'link');

    await follow(neighbour, '我要签名');
    await neighbour.getByLabel('业主姓名').waitFor();
    expect(await isInSight(neighbour, neighbour.getByLabel('业主姓名'))).toBe(true);

    // A mistyped name gets no code. None of the suggested alternatives would reveal the petition to the committee.
    await askForCode(neighbour, { ...estate.findOwner('5', '201'), name: '路人甲' });
    expect(await readOtherWays(neighbour)).toMatch(
      /^收不到？\s+先核对房号、姓名.*\s+.*找发起人在纸上签名.*\s+换手机号\s+下次才生效\s*$/,
    );
    await shoot(neighbour, 'petition-no-code');

    await tap(neighbour, '修改');
    await proveOwner(neighbour, program, estate.findOwner('5', '201'), { button: '确定签名' });
    await tap(neighbour, '撤回签名');
    await neighbour.getByText('已撤回').waitFor();
    await tap(neighbour, '确定签名');
    await neighbour.getByText('已记下您的签名').waitFor();
    await neighbour.getByRole('img', { name: /业主联名回执 第 4 条记录/ }).waitFor();
    expect(await neighbour.getByRole('alert').count()).toBe(0);
    await inspectPhone(neighbour, 'signed');

    await follow(neighbour, '完成');
    await follow(neighbour, '您已签名');

    await follow(phone, '登记上门或纸上的签名');
    await phone.getByLabel('已经签在纸上').check();
    expect(await isInSight(phone, phone.getByLabel('业主姓名'))).toBe(true);
    const onPaper = estate.findOwner('5', '301');
    await fillIn(phone, { ...onPaper, name: '张三丰' });
    await follow(phone, '完成');
    await phone.getByRole('alert').getByText('还没有登记').waitFor();
    await inspectPhone(phone, 'pending');
    await tap(phone, '登记');
    await phone.getByRole('alert').getByText('没有登记上：5栋1单元301 张三丰').waitFor();
    await enter(phone, onPaper);
    expect(await findFlatField(phone).inputValue()).toBe('');
    await phone.getByLabel('现在在这部手机上签').check();
    await drawSignature(phone);
    await inspectPhone(phone, 'door');
    await enter(phone, estate.findOwner('5', '401'));
    await follow(phone, '完成');
    const byAreaAlone = ['人数 4 人 13.3% 还差 2 人', '面积 560.00 ㎡ 23.1% 已够'];
    expect(await readProgress(phone)).toEqual([byAreaAlone[0]]);
    await phone.getByText('免得有人借联名查邻居的面积').waitFor();
    await phone.getByText('签名还不够').waitFor();
    expect(await phone.getByRole('button', { name: '递交联名' }).count()).toBe(0);

    const chair = await openTab(browser, program, estate.chair);
    await chair.getByText('没有已递交的联名').waitFor();
    const office = await openTab(browser, program, supervisor);
    expect(await readProgress(office)).toEqual(byAreaAlone);
    await tap(office, '查看名单');
    await office.getByRole('cell', { name: '上门签字' }).waitFor();
    expect(await office.locator('tbody td:first-child').allInnerTexts()).toEqual(
      ['101', '201', '301', '401'].map((room) => `5栋1单元${room}`),
    );
    await inspect(office, 'petitions-supervisor');
    await tap(office, '打印签名册');
    await office.getByText('签名 4 人，560.00 ㎡，未达到').waitFor();
    await shoot(office, 'petition-table');

    // The initiator has lost the link, but returns to collect two more signatures.
    await program.wait(61);
    const later = await openOnPhone(browser, program, estate.page);
    await follow(later, '我发起的联名');
    await later.getByLabel('您的手机号').fill(initiator.phone);
    await tap(later, '发验证码');
    await later.getByLabel('短信里的六位数字').fill(await program.code(initiator.phone, 1));
    await tap(later, '下一步');
    await follow(later, /提议召开业主大会临时会议/);
    await follow(later, '登记上门或纸上的签名');
    await later.getByLabel('已经签在纸上').check();
    await enter(later, estate.findOwner('3', '101'));

    // There is no signal in the stairwell. One owner has already signed, and one name is wrong.
    await later.context().setOffline(true);
    for (const room of ['102', '101']) await queueSignature(later, estate.findOwner('3', room));
    await queueSignature(later, { ...estate.findOwner('3', '201'), name: '张三丰' });
    await later.getByText('3 个签名存在手机里').waitFor();
    await later.context().setOffline(false);
    await later.getByText('刚上传了 2 个签名，其中 1 个已经签过').waitFor();
    await later.getByText('1 个签名没有登记上').waitFor();
    expect(await later.locator('main').innerText()).not.toContain('张三丰');

    // Signatures that fail to upload are sent again when the page is reopened.
    await later.route('**/signatures', (route) => route.fulfill({ status: 503, body: '' }));
    await queueSignature(later, estate.findOwner('3', '103'));
    await later.reload();
    await later.getByText('1 个签名存在手机里').waitFor();

    await later.unroute('**/signatures');
    await later.reload();
    await later.getByText('1 个签名没有登记上').waitFor();
    await later.getByText('1 个签名存在手机里').waitFor({ state: 'detached' });

    await later.getByLabel('已经签在纸上').check();
    await fillIn(later, estate.findOwner('3', '104'));
    await follow(later, '完成');
    await follow(later, '不要了');
    await later
      .getByRole('alert')
      .getByText(/没有登记上：3栋1单元201 张三丰.*没有这位业主/)
      .waitFor();

    await later.getByText('处理完才能递交').waitFor();
    expect(await later.getByRole('button', { name: '递交联名' }).count()).toBe(0);
    await tap(later, '不要了');
    await tap(later, '确定删掉');

    await later.getByText('签名的业主').click();
    await later.getByText(/监督人员.*看过名单/).waitFor();
    await later.getByRole('button', { name: '去掉' }).last().click();
    await inspectPhone(later, 'names');
    await tap(later, '确定去掉');
    const byBoth = ['人数 6 人 20.0% 已够', '面积 691.35 ㎡ 28.6% 已够'];
    await expect.poll(() => readProgress(later)).toEqual([byBoth[0]]);

    await later.getByText('签名已经够了').waitFor();
    await tapTwice(later.getByRole('button', { name: '递交联名' }));
    await tap(later, '取消');
    await tap(later, '递交联名');
    await tap(later, '确定递交');
    await later.getByText('请业委会在 2026年4月1日以前').waitFor();
    await later.getByText('开会是法定义务').waitFor();
    expect(await readProgress(later)).toEqual(byBoth);
    await inspectPhone(later, 'handed-in');
    expect(await isInSight(later, later.getByRole('button', { name: '查看、打印签名册' }))).toBe(true);
    await later.getByText('系统不会替您送').waitFor();
    expect((await later.locator('main').innerText()).match(/已递交|还差一步/g)).toEqual(['已递交']);
    await later.getByRole('button', { name: '复制链接' }).waitFor();

    await tap(later, '查看、打印签名册');
    await later.getByRole('cell', { name: initiator.name }).waitFor();
    await shoot(later, 'petition-table-phone');
    expect(await later.locator('.sheet-paper').evaluate((paper) => paper.scrollWidth - paper.clientWidth)).toBe(0);
    await tap(later, '关闭');

    await later.getByText('存成文件').click();
    const [download] = await Promise.all([later.waitForEvent('download'), tap(later, '保存签名册')]);
    expect(await readFile(await download.path(), 'utf8')).toContain('签名 6 人，691.35 ㎡，已达到');
    const [evidence] = await Promise.all([later.waitForEvent('download'), tap(later, '保存证据文件')]);
    expect(await readFile(await evidence.path(), 'latin1')).toContain('list/lines.jsonl');

    await tap(neighbour, '撤回签名');
    await neighbour.getByRole('alert').getByText('已经递交或结束').waitFor();
    await chair.reload();
    expect(await readProgress(chair)).toEqual([byBoth[0], '面积 至少 676.54 ㎡ 28.0% 已够']);
    expect(await chair.locator('main').innerText()).not.toMatch(new RegExp(`${initiator.name}|查看名单`));
    await inspect(chair, 'petitions-chair');
    await office.reload();
    await office.getByText('督促业委会按期开会').waitFor();
    await tap(chair, '按这份联名新建表决');
    await chair.getByLabel('选票上怎么问').waitFor();
    await shoot(chair, 'petition-poll');
    expect(await chair.locator('textarea').first().inputValue()).toBe(
      `业主 6 人于2026年3月2日递交联名，提议召开业主大会临时会议。联名的内容：${DEMAND}`,
    );
    expect(await chair.getByLabel('选票上怎么问').inputValue()).toBe('是否审计');

    // The wording never chooses the kind, and the form cannot be sent without one.
    await chair.getByLabel('选票上怎么问').fill('是否补交专项维修资金');
    const kinds = chair.getByRole('group', { name: '这是哪一类事？' });
    expect(await kinds.locator('input:invalid').count()).toBe(8);
    await kinds.getByRole('radio', { name: /^筹集维修资金/ }).check();
    await chair.getByText('都有四分之三以上同意，才通过').waitFor();

    // A single click cannot dismiss the task.
    await goTo(chair, '今天');
    const details = chair.getByRole('button', { name: /^详情：按业主的联名/ });
    await details.click();
    const tick = chair.getByRole('button', { name: /^标为已办/ });
    await tick.click();
    await chair.getByRole('dialog').getByText('发出了业主大会的会议通知，才算办完').waitFor();
    await shoot(chair, 'petition-tick');
    await tap(chair, '取消');
    await chair.reload();
    await details.click();
    await tick.click();
    await tap(chair, '确实办完了');
    await tick.waitFor({ state: 'detached' });

    // Cancelling the resulting poll triggers a warning, and the cancellation is shown next to the petition.
    const base = `/api/v1/communities/${estate.community}`;
    const [petition] = (await estate.chair.ok<{ items: { id: string }[] }>('GET', `${base}/petitions`)).items;
    const [version] = (await estate.chair.ok<{ items: { id: string }[] }>('GET', `${base}/roll/versions`)).items;
    const items = [{ type: 'matter', subject: 'other_major', title: '是否审计公共收益', text: '费用从公共收益支出。' }];
    const body = { title: '临时会议', convener: 'owners_committee', items, petition: petition?.id ?? '' };
    const { id: poll } = await estate.chair.ok<{ id: string }>('POST', `${base}/polls`, { body });
    await estate.chair.change('POST', `${base}/polls/${poll}/publish-roll`, { roll_version: version?.id ?? '' });

    await chair.goto(`${program.url}/desk#/c/${estate.community}/p/${poll}`);
    await chair.reload();
    await chair.getByText('退回或取消').click();
    await tap(chair, '取消这次表决');
    const dialog = chair.getByRole('dialog');
    await dialog.getByText('联名的期限不会重算').waitFor();
    await dialog.getByRole('textbox').fill('事项写错了');
    await dialog.getByRole('button', { name: '取消这次表决' }).click();
    await chair.getByRole('heading', { name: /^告诉业主/ }).waitFor();

    // The cancelled poll's texts remain available.
    for (const [tab, name] of [
      ['以往的表决', '查看或重新开始'],
      ['联名', '重新发起第一步：看上次的表决'],
    ] as const) {
      await goTo(chair, '小区事务', tab);
      await chair.getByRole('link', { name }).click();
      await chair.getByRole('button', { name: '用这些内容重新开始' }).waitFor();
    }

    await office.reload();
    expect(await office.getByRole('link', { name: '看取消的原因' }).getAttribute('href')).toBe(`/p/${poll}`);
  });
}

test('a petition can start without a roll, and is checked once there is one', async ({ browser, program }) => {
  const estate = await Estate.create(program, { owners: [] });
  const [initiator] = OWNERS as [Owner];
  const phone = await openOnPhone(browser, program, `${estate.page}#/petitions/new`);
  await phone.getByLabel('申请召开首次业主大会').check();
  await phone.getByLabel('全小区业主人数').fill('30');
  await phone.getByLabel(/^全小区各户面积合计/).fill('２，４００ 平方米');
  await inspectPhone(phone, 'new-stated');
  await tap(phone, '下一步');
  await phone.getByLabel('您的手机号').fill(initiator.phone);
  await phone.getByLabel(/^房产证上的面积/).fill('60');
  await inspectPhone(phone, 'who-stated');
  await proveOwner(phone, program, initiator, { button: '签名并发起' });
  expect(await readProgress(phone)).toEqual(['人数 1 人 3.3% 还差 1 人', '面积 60.00 ㎡ 2.5% 还差 60.00 ㎡']);
  await phone.getByText(/^未核对：/).waitFor();
  await phone.getByText('还没有人在本系统里监督这个小区').waitFor();

  // The initiator stays signed in after closing the tab, and needs no new code until they sign out.
  await phone.evaluate(() => [sessionStorage, localStorage].forEach((storage) => storage.clear()));
  await phone.reload();
  await tap(phone, '退出发起人页面');
  await phone.getByRole('link', { name: '我是发起人' }).waitFor();
  await phone.reload();
  await phone.getByRole('link', { name: '我是发起人' }).waitFor();

  // A withdrawal applies only to its own phone number, so the flat's other signature remains.
  const spouse = { ...initiator, phone: '13904318888' };
  const other = await openOnPhone(browser, program, `${phone.url().replace(program.url, '')}/sign`);
  await other.getByLabel('您的手机号').fill(spouse.phone);
  await other.getByLabel(/^房产证上的面积/).fill('60');
  await proveOwner(other, program, spouse, { button: '确定签名' });
  await tap(other, '撤回签名');
  await other.getByText('已撤回这个手机号的签名').waitFor();
  await other.getByText('找发起人去掉').waitFor();
  expect(await other.getByRole('link', { name: '完成' }).count()).toBe(0);

  await estate.importRoll(OWNERS);
  const office = await openTab(browser, program, await estate.operator.brings(estate.community, 'supervisor'));
  await tap(office, '查看名单');
  await office.getByText('相符的有 1 人、58.10 ㎡，没有达到要求').waitFor();
});

test('signatures can be collected offline, and survive a mistyped name', async ({ browser, program }) => {
  const estate = await Estate.create(program);
  const phone = await openOnPhone(browser, program, estate.page);
  await follow(phone, /^发起联名/);
  await phone.getByLabel('提议召开业主大会临时会议').check();
  await phone.getByLabel(/^说几句/).fill(DEMAND);
  await tap(phone, '下一步');
  await proveOwner(phone, program, estate.findOwner('5', '101'), { button: '签名并发起' });
  await phone.getByText('楼道里没有信号也能登记').waitFor();

  await phone.context().setOffline(true);
  const neighbour = estate.findOwner('5', '201');
  await follow(phone, '登记上门或纸上的签名');
  await phone.getByLabel('现在在这部手机上签').check();
  await fillIn(phone, neighbour);
  await tap(phone, '登记');
  await expect.poll(() => inSight(phone.getByText('请业主先在框里签名'))).toBe(1);
  await drawSignature(phone);
  await queueSignature(phone, { ...neighbour, name: '张三丰' });
  await follow(phone, '完成');
  await phone.getByText('下面是上次看到的情况').waitFor();
  await inspectPhone(phone, 'offline');
  await phone.locator('.phone-head .back').click();
  await follow(phone, '1 个签名存在手机里');
  await phone.getByText('下面是上次看到的情况').waitFor();

  await phone.context().setOffline(false);
  await phone.getByLabel('业主姓名').fill(neighbour.name);
  await inspectPhone(phone, 'refused');
  await tap(phone, '改好了，再传一次');
  await phone.getByText('刚上传了 1 个签名').waitFor();
  await phone.getByText('签名的业主').click();
  await phone.getByRole('listitem').filter({ hasText: neighbour.name }).getByText('上门签字').waitFor();
});
