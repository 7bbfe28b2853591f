/** A member of the preparatory group reviews owner registrations by keyboard while a colleague edits the roll. */
import type { Schema } from '../../src/base/asked.ts';
import { sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { inSight } from './sight.ts';
import { axeViolations, shoot } from './site.ts';
import { idNumber } from './stage.ts';

const ROLL = [
  '楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号',
  `3,2,101,80,丁建国,${idNumber(1)},13900000001`,
  `3,2,102,80,王桂兰,${idNumber(2)},13900000002`,
  '',
].join('\n');
/** A PNG with one grey pixel, used as a photo. */
const PHOTO = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==';

test('five registrations can be reviewed by keyboard, and a concurrent edit loses nothing', async ({
  browser,
  program,
}) => {
  const operator = await program.operator();
  const community = (
    await operator.ok<Schema<'Community'>>('POST', '/api/v1/communities', {
      body: { name: '湖光小区', address: '湖光路 1 号', rules: 'national' },
    })
  ).id;
  const chair = await operator.brings(community, 'chair');
  const member = await chair.brings(community, 'member');
  const imports = `/api/v1/communities/${community}/roll/imports`;
  const { id } = await chair.ok<Schema<'RollImport'>>('POST', imports, { raw: new TextEncoder().encode(ROLL) });
  await chair.ok('POST', `${imports}/${id}/take`, { body: {}, headers: { 'If-Match': '"1"' } });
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
  await page.getByText('共 5 条').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: '开始审核 (5)' }).click();

  // Approving an existing owner's new phone number takes one key and Enter.
  await page.getByText('和名册上同名').waitFor();
  await expect.poll(() => page.locator('.photo img').evaluate((own: HTMLImageElement) => own.naturalWidth)).toBe(1);
  expect(
    decodeURIComponent((await page.getByRole('link', { name: /^面积写错了/ }).getAttribute('href')) ?? ''),
  ).toMatch(/\/roll\/3栋?-2-101$/);
  const misspeltName = page.getByRole('link', { name: /名册写错了字/ });
  await expect(misspeltName).toHaveCount(0);
  // Keyboard hints appear only after a shortcut has been used.
  const nextClaim = page.getByRole('button', { name: /^下一份/ });
  await nextClaim.waitFor();
  expect(await page.locator('kbd').count()).toBe(0);
  await page.keyboard.press('1');
  await page.getByText('请先确认是本人').waitFor();
  expect(await nextClaim.locator('kbd').innerText()).toBe('或按 J');
  await shoot(page, 'desk-claim');
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByText('3栋2单元101 已经确认').waitFor();

  // This is a new owner. An invalid ID number is reported next to its field.
  await page.getByText('第 1 份，共 4 份').waitFor();
  await page.getByRole('heading', { name: '3栋2单元102' }).waitFor();
  await page.getByText('名册上没有这个名字').waitFor();
  await expect(misspeltName).toHaveAttribute('href', /\/roll\/.*-2-102$/);
  await page.keyboard.press('3');
  await page.keyboard.type('990104196001010011');
  await page.keyboard.press('Enter');
  await page.getByText('证件号码不对').waitFor();
  await page.getByLabel('证件号码').fill(idNumber(3));
  await page.keyboard.press('Enter');
  await page.getByText('3栋2单元102 已经确认').waitFor();

  // This flat is missing from the roll. Meanwhile, a colleague adds an owner to another flat.
  await page.getByText('名册上没有这一户').waitFor();
  await page.keyboard.press('4');
  await page.getByLabel('面积（平方米）').fill('七十');
  await page.keyboard.press('Enter');
  await page.getByText('请填数字').waitFor();
  await page.getByLabel('面积（平方米）').fill('70.5');
  const last = (await listClaims())[4]?.id;
  const path = `/api/v1/communities/${community}/claims/${last}`;
  const looked = await chair.ask('POST', `${path}/look`);
  const { base } = looked.body as Schema<'LookedAt'>;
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
  await page.keyboard.press('8');
  expect(await page.getByLabel('给业主的答复').inputValue()).toMatch(/没有这个房号/);
  await page.keyboard.press('Enter');
  await page.getByText('都审完了').waitFor();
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
  await press('开始审核 (1)');
  await page.getByText('还没有名册。确认时').waitFor();
  await press(/^名册漏了这户/);
  await page.getByLabel('面积（平方米）').fill('80');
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
  await page.getByRole('radio', { name: /^业主暂时不详/ }).check();
  await press('记下这 3 行');
  await press('采用这份名册');
  await page.getByRole('dialog').getByRole('button', { name: '采用这份名册' }).click();
  await page.getByText('名册和总数对上了').waitFor();

  const { items } = await chair.ok<{ items: Schema<'RollUnit'>[] }>(
    'GET',
    `/api/v1/communities/${community}/roll/units`,
  );
  expect([items.length, items[0]?.names]).toEqual([3, '丁**']);
  expect(complaints).toEqual([]);
  await close();
});
