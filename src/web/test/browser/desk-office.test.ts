/** Tests creating and editing a community, the SMS list, the audit log and rehearsals. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { open, openTab, sitDown } from './desk.ts';
import { expect, test as base } from './fixtures.ts';
import { axeViolations, shoot } from './site.ts';
import { Stage } from './stage.ts';

/** Waits for the list to have rows, and returns their text. */
async function readRows(page: Page): Promise<string[]> {
  await page.locator('.list tbody tr').first().waitFor();
  return page.locator('.list tbody tr').allInnerTexts();
}

const test = base.extend<{ stage: Stage }>({
  stage: async ({ program }, use) => {
    const stage = await Stage.new(program);
    await stage.publishRoll();
    await use(stage);
  },
});

test('an operator creates a community, sees what is missing, becomes its chair and invites two colleagues', async ({
  browser,
  program,
  stage,
}) => {
  // This operator has no phone number. The stage's community is the one to switch to.
  const operator = await stage.program.accepts(program.operatorLink(), {});
  const { page, complaints, outside, close } = await sitDown(browser, program, operator);
  await page.getByRole('button', { name: /^切换小区/ }).click();
  await page.locator('.side').getByRole('link', { name: '新建小区' }).click();
  await page.getByRole('button', { name: '新建', exact: true }).click();
  await page.locator('.field.wrong').first().waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByLabel('小区名称').fill('南湖花园');
  await page.getByLabel('地址').fill('长春市南湖大路 8 号');
  // Reloading a half-filled form preserves the input.
  await page.reload();
  expect(await page.getByLabel('地址').inputValue()).toBe('长春市南湖大路 8 号');
  expect(await page.getByLabel('按哪里的规定？').inputValue()).toBe('jilin-changchun');
  await page.getByLabel('筹备组哪天成立的？').fill('2026-03-02');
  await expect(page.getByLabel('我就是组长')).not.toBeChecked();
  await page.getByRole('button', { name: '新建', exact: true }).click();
  await page.getByText('小区建好了。下一步：邀请组长。').waitFor();
  await page.getByRole('heading', { name: '人员与分工' }).waitFor();
  const { communities } = await operator.ok<{ communities: { name: string; group_until: string }[] }>(
    'GET',
    '/api/v1/work',
  );
  expect(communities.find(({ name }) => name === '南湖花园')?.group_until).toBe('2026-06-01');

  await page.getByRole('button', { name: '我就是组长' }).click();
  await page.getByText('您现在是这个小区的组长').waitFor();
  // The menu remains visible when there are several communities.
  await page
    .locator('.menu')
    .getByRole('link', { name: /^业主名册/ })
    .waitFor();

  await page.getByRole('button', { name: '邀请人员' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel(/^成员/).check();
  await dialog.getByLabel('邀请谁？').fill('孙秀兰\n赵国强');
  await dialog.getByRole('button', { name: '生成邀请链接' }).click();
  await dialog.getByRole('button', { name: '下一位' }).waitFor();
  expect(await dialog.getByLabel('要发的话').inputValue()).toMatch(/^孙秀兰，您好/);
  await dialog.getByRole('button', { name: '下一位' }).click();
  const message = await dialog.getByLabel('要发的话').inputValue();
  await dialog.getByRole('button', { name: '发好了' }).click();
  for (const name of ['孙秀兰', '赵国强']) await page.getByRole('listitem').getByText(name).waitFor();
  const invited = await open(browser, program, /\/invite\S+/.exec(message)?.[0] ?? '');
  await expect.poll(() => invited.page.getByLabel('姓名').inputValue()).toBe('赵国强');
  await invited.close();

  // An operator without a phone number is not told to contact the operator.
  await openTab(page, '短信');
  await page.getByRole('button', { name: '给我自己发一条测试短信' }).click();
  expect(await page.getByRole('alert').innerText()).not.toContain('联系系统管理员');

  await page.getByRole('button', { name: /^切换小区/ }).click();
  await page.getByRole('button', { name: /^湖光示范小区/ }).click();
  await page.getByRole('button', { name: /^切换小区：\s*湖光示范小区/ }).waitFor();
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});

test('editing a community does not overwrite a colleague’s change', async ({ browser, program, stage }) => {
  const operator = await program.operator();
  const { page, complaints, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/settings`);
  const name = page.getByLabel('小区名称');
  await expect.poll(() => name.inputValue()).toBe('湖光示范小区');
  expect(await axeViolations(page)).toEqual([]);
  const path = `/api/v1/communities/${stage.community}`;
  await operator.change('PUT', path, { name: '湖光示范小区', address: '湖光路 2 号', rules: 'jilin-changchun' }, path);
  await name.fill('湖光花园');
  await page.getByRole('button', { name: '保存' }).click();
  await page.getByText('那边保存的是').waitFor();
  await page.getByText('湖光路 2 号').waitFor();
  // Load the colleague's version into the form, and then edit it.
  await page.getByRole('button', { name: '用那边的，不要我写的' }).click();
  expect(await page.getByLabel('地址').inputValue()).toBe('湖光路 2 号');
  await name.fill('湖光花园');
  await page.getByRole('button', { name: '保存' }).click();
  await page.getByText('小区资料已经保存').waitFor();
  expect(await stage.chair.ok('GET', path)).toMatchObject({ name: '湖光花园', address: '湖光路 2 号' });
  await page.getByRole('navigation').getByText('湖光花园').waitFor();
  expect(complaints).toEqual([]);
  await close();
});

test('the message list shows a test message without its phone number', async ({ browser, program, stage }) => {
  await program.untilDay();
  await stage.chair.signIn();
  const { page, complaints, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/messages`);
  await page.getByText('没有这样的短信').waitFor();
  await page.getByRole('button', { name: '给我自己发一条测试短信' }).click();
  await page.getByText('测试短信已经发出').waitFor();
  await page.getByLabel('显示', { exact: true }).selectOption('all');
  const [first = ''] = await readRows(page);
  expect(first).toContain('测试短信');
  expect(await page.locator('main').innerText()).not.toContain('13804312345');
  expect(await axeViolations(page)).toEqual([]);
  // The selection survives a visit to another screen.
  await page.getByRole('link', { name: '小区资料' }).click();
  await page.getByRole('heading', { name: '小区资料' }).waitFor();
  await page.goBack();
  expect(await page.getByLabel('显示', { exact: true }).inputValue()).toBe('all');
  expect(complaints).toEqual([]);
  await close();
});

test('the audit log shows who viewed an owner, and can be exported as a spreadsheet', async ({
  browser,
  program,
  stage,
}) => {
  const { page, complaints, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/roll`);
  await page.getByRole('link', { name: /3栋2单元101/ }).click();
  await page.getByRole('button', { name: '打电话联系' }).click();
  await page.getByText('13900000001').first().waitFor();

  await openTab(page, '操作记录');
  await page.getByRole('heading', { name: '操作记录' }).waitFor();
  expect((await readRows(page)).length).toBeGreaterThan(3);
  // A step is logged by its name.
  expect((await readRows(page)).join()).toContain('公布业主名册');
  expect(await axeViolations(page)).toEqual([]);
  await page.getByLabel('显示', { exact: true }).selectOption('look');
  await page.getByRole('searchbox').fill('101');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await readRows(page)).length).toBe(1);
  const [look = ''] = await readRows(page);
  expect(look).toContain('王小明');
  const [sheet] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: '存为 Excel' }).click(),
  ]);
  expect(sheet.suggestedFilename()).toMatch(/操作记录.*\.xlsx$/);
  expect(
    readFileSync(await sheet.path())
      .subarray(0, 2)
      .toString(),
  ).toBe('PK');
  expect(complaints).toEqual([]);
  await close();
});

test('a dispute puts erasure on hold, and the Today screen shows the hold until it is lifted', async ({
  browser,
  program,
  stage,
}) => {
  const { page, complaints, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/retention`);
  await page.getByText('各种资料保存多久').click();
  await page.getByText('结果生效或表决取消后 30 天').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await shoot(page, 'desk-retention');
  await page.getByText('有诉讼或投诉？').click();
  await page.getByLabel('是什么争议').fill('业主已起诉');
  await page.getByRole('button', { name: '暂停删除' }).click();
  await page.getByRole('heading', { name: '删除已暂停' }).waitFor();
  await page.getByRole('link', { name: /^今天/ }).first().click();
  await page.getByRole('link', { name: /到期的资料暂停删除/ }).click();
  await page.getByRole('button', { name: /恢复到期删除/ }).click();
  await page.getByText('30 天以内没有要删除的资料').waitFor();
  expect(complaints).toEqual([]);
  await close();
});

test('a rehearsal is labelled on every page and leaves no data behind', async ({ browser, program, stage }) => {
  const { page, complaints, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/rehearsal`);
  await page.getByText('同样的房子，编出来的业主').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: '开始彩排' }).click();
  await page.getByRole('heading', { name: '新建表决' }).waitFor();
  await page
    .getByRole('navigation')
    .getByText(/彩排，不作数/)
    .first()
    .waitFor();
  await openTab(page, '名册');
  expect(await readRows(page)).toHaveLength(8);

  await openTab(page, '彩排');
  await page.getByRole('button', { name: '结束彩排，全部删除' }).waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: '结束彩排，全部删除' }).click();
  await page.getByRole('heading', { name: '今天要做的事' }).waitFor();
  const { communities } = await stage.chair.ok<{ communities: object[] }>('GET', '/api/v1/work');
  expect(communities).toHaveLength(1);
  expect(complaints).toEqual([]);
  await close();
});
