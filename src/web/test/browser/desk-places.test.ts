/** Staff choose their community's place, and the console offers what its law allows. */
import type { Browser, Page } from '@playwright/test';
import type { Schema } from '../../src/base/query.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, SPRING, test } from './fixtures.ts';
import type { Program } from './program.ts';
import { Stage } from './stage.ts';
import { pressButton } from './story.ts';

test.use({ serveOptions: SPRING });

const findPlaceField = (page: Page) => page.getByLabel('按哪里的规定？');

/** Opens a screen of a draft that elects nine members. */
async function openDraft(browser: Browser, program: Program, place: string, screen: string): Promise<Page> {
  const election = { type: 'committee', title: '选举委员', scope: 'whole', seats: 9, alternates: 4 };
  const { chair, community, poll } = await Stage.new(program, [], [election], place);
  return (await sitDown(browser, program, chair, `/c/${community}/p/${poll}/${screen}`)).page;
}

const findRule = (page: Page, name: string) => page.locator('.rules li', { hasText: `${name}：` });

test('the address suggests the place, and the form says what is allowed there', async ({ browser, program }) => {
  const operator = await program.operator();
  const { page, complaints } = await sitDown(browser, program, operator, '/new');
  const place = findPlaceField(page);
  const advice = page.locator('.place-advice');

  await test.step('every place is listed once, with cities under their province', async () => {
    const { items } = await program.ok<Schema<'Places'>>('GET', '/api/v1/public/places');
    await expect(place.locator('option:not([value=""])')).toHaveCount(items.length);
    await expect(place.locator('option').last()).toHaveText('其他地方：全国规定');
    await expect(place.locator('optgroup[label="吉林省"] option')).toHaveText(['长春市（吉林省）', '吉林省其他地方']);
  });

  await test.step('the place follows the address', async () => {
    await page.getByLabel('地址').pressSequentially('吉林省长春市南京大街');
    await expect(place).toHaveValue('jilin-changchun');
    await expect(advice.locator('li')).toHaveText([/第 24 条（\d{4}-/, /记名.*第 23 条/, /计票.*第 23、25 条/]);
    await inspect(page, 'place-changchun');
  });

  await test.step('a choice of the user stays, with a warning if the address contradicts it', async () => {
    await place.selectOption('national');
    await expect(advice).toContainText('没有读过当地的规定');
    await page.getByLabel('地址').fill('广东省深圳市南山区');
    await expect(place).toHaveValue('national');

    await pressButton(page, '改选深圳市（广东省）');
    await expect(advice).toContainText('不能正式表决');
    await inspect(page, 'place-shenzhen');
  });

  await page.getByLabel('小区名称').fill('南山花园');
  await pressButton(page, '新建');
  await page.getByText('小区建好了').waitFor();
  const { items } = await operator.ok<{ items: Schema<'Community'>[] }>('GET', '/api/v1/communities');
  expect(items).toMatchObject([{ rules: 'national', unsupported_place: 'shenzhen' }]);
  expect(complaints).toEqual([]);
});

test('a community whose city has become supported moves only when staff say so', async ({ browser, program }) => {
  const operator = await program.operator();

  for (const [stored, id] of [
    ['hangzhou', 'zhejiang-hangzhou'],
    ['wuhan', 'hubei-wuhan'],
    ['guangzhou', 'guangdong-guangzhou'],
    ['nanjing', 'jiangsu-nanjing'],
  ] as const) {
    const body = { name: '西湖花园', address: '文一路 1 号', rules: 'national', unsupported_place: stored };
    const created = await operator.ok<Schema<'Community'>>('POST', '/api/v1/communities', { body });
    const readCommunity = () => operator.ok<Schema<'Community'>>('GET', `/api/v1/communities/${created.id}`);
    const { page, close } = await sitDown(browser, program, operator, `/c/${created.id}/settings`);

    await page.getByLabel('小区名称').fill('西溪花园');
    await page.getByRole('button', { name: '保存', exact: true }).click();
    await expect.poll(readCommunity).toMatchObject({ ...body, name: '西溪花园' });
    if (stored === 'hangzhou') await inspect(page, 'place-newly-supported');

    await page.getByRole('button', { name: /^改按.*并保存$/ }).click();
    await expect.poll(readCommunity).toMatchObject({ rules: id });
    expect((await readCommunity()).unsupported_place).toBeUndefined();
    await expect(findPlaceField(page)).toHaveValue(id);
    await close();
  }
});

test('the task of checking the place leads to the form, and saving ends it', async ({ browser, program }) => {
  const operator = await program.operator();
  const body = { name: '湖光小区', address: '湖光路 1 号', rules: 'national' };
  const { id } = await operator.ok<Schema<'Community'>>('POST', '/api/v1/communities', { body });
  const chair = await operator.brings(id, 'chair');
  // An API client reveals that the community is in a city with its own rules.
  await chair.change('PUT', `/api/v1/communities/${id}`, { ...body, address: '长春市湖光路 1 号' });
  const { page } = await sitDown(browser, program, chair, `/c/${id}`);

  await page.getByRole('link', { name: /看一下当地的规定/ }).click();
  await pressButton(page, '改选长春市（吉林省）');
  await page.getByRole('button', { name: '保存', exact: true }).click();
  await page.getByText('小区资料已经保存').waitFor();

  expect(await chair.ok('GET', `/api/v1/communities/${id}`)).toMatchObject({ rules: 'jilin-changchun' });
  expect(JSON.stringify(await chair.ok('GET', '/api/v1/work'))).not.toContain('check_place');
});

test('the chair requires a winner for every seat', async ({ browser, program }) => {
  const page = await openDraft(browser, program, 'national', 'rules');
  await page.getByText('至少选出 5 名委员，业委会才成立。').waitFor();

  await findRule(page, '选出几人，业委会才成立').getByRole('button').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel(/^应选几人就要选出几人/).check();
  await dialog.getByLabel(/^有：/).check();
  await dialog.getByLabel('依据（会公开）').fill('议事规则第九条');
  await inspect(page, 'rule-formation');
  await pressButton(page, '保存');
  await page.getByText('至少选出 9 名委员，业委会才成立。').waitFor();

  await page.getByText('其余的规则').click();
  await findRule(page, '没有投票的业主').getByRole('button').click();
  await dialog.getByLabel(/^按议事规则随多数/).waitFor();
});

test('the second tally is not offered where it is forbidden', async ({ browser, program }) => {
  const page = await openDraft(browser, program, 'guangdong-dongguan', 'rules');
  await page.getByText('至少选出 9 名委员，业委会才成立。').waitFor();
  await page.getByText('其余的规则').click();

  await expect(findRule(page, '没有投票的业主')).toContainText('法律规定，不能改');
  await expect(findRule(page, '没有投票的业主').getByRole('button')).toHaveCount(0);
});

test('a new election offers the seats of its place', async ({ browser, program }) => {
  const { chair, community } = await Stage.new(program, [], undefined, 'beijing');
  const { page } = await sitDown(browser, program, chair, `/c/${community}/polls/new`);

  await pressButton(page, '自己写');
  await page.getByRole('button', { name: /^\+ (?!用范本)/ }).click();
  await page.locator('.subjects').getByRole('button', { name: /^选举/ }).click();

  await expect(page.getByLabel('应选几位委员').locator('option').last()).toHaveText('17');
});

test('the alternates follow the seats where the law recommends a share', async ({ browser, program }) => {
  const page = await openDraft(browser, program, 'jiangxi', 'items');
  await page.getByRole('link', { name: '修改事项' }).click();
  const seats = page.getByLabel('应选几位委员');
  const alternates = page.getByLabel(/候补/);

  await seats.selectOption('7');
  await expect(alternates).toHaveValue('3');

  await alternates.selectOption('1');
  await seats.selectOption('5');
  await page.getByText('按本地的规定，建议 2 人。').waitFor();
  await expect(alternates).toHaveValue('1');
});
