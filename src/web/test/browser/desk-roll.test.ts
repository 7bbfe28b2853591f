/** Tests the roll's voter list and change history, and replacing a lost slip. */
import type { Schema } from '../../src/base/asked.ts';
import { sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import type { Program, Person } from './program.ts';
import { axeViolations } from './site.ts';
import { idNumber } from './stage.ts';

const FLATS = [
  ['101', '丁建国', 1],
  ['102', '丁建国', 1],
  ['201', '丁建国', 1],
  ['202', '王桂兰', 2],
  ['301', '李秀英', 3],
] as const;
const ROLL = [
  '楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号',
  ...FLATS.map(([room, name, id]) => `3,2,${room},80,${name},${idNumber(id)},1390000000${id}`),
  '',
].join('\n');

/**
 * Makes 李秀英 a co-owner of another flat. This creates a new roll version in which two voters have overlapping ownership.
 */
async function addCoOwner(program: Program, chair: Person, community: string): Promise<void> {
  const unit = { building: '3', stair: '2', room: '202' };
  await program.ok('POST', `/api/v1/public/communities/${community}/claims`, {
    body: { unit, name: '李秀英', phone: '13900000003', basis: 'certificate' },
  });
  const claims = `/api/v1/communities/${community}/claims`;
  const [claim] = (await chair.ok<{ items: Schema<'Claim'>[] }>('GET', claims)).items;
  const path = `${claims}/${claim?.id}`;
  const { base } = await chair.ok<Schema<'ClaimDetails'>>('POST', `${path}/look`);
  await chair.ok('POST', `${path}/confirm`, {
    body: { base: base ?? '', becomes: 'joins', id_number: idNumber(3), answer: '已登记' },
    headers: { 'If-Match': '"1"' },
  });
}

/** Creates a poll with one question and generates its slips. */
async function createPollWithSlips(
  program: Program,
  chair: Person,
  community: string,
  version: string,
): Promise<string> {
  const item = { type: 'matter', subject: 'raising_of_fund', title: '是否续筹维修资金' };
  const polls = `/api/v1/communities/${community}/polls`;
  const { id } = await chair.ok<Schema<'Poll'>>('POST', polls, {
    body: { title: '业主大会会议', text: '请表决。', items: [item], paper_only: false },
  });
  const calendar = {
    utc_offset_minutes: 480,
    years: Array.from({ length: 40 }, (_, at) => 2020 + at),
    holidays: [],
    working_weekends: [],
  };
  await chair.change('PUT', `${polls}/${id}/rules`, {
    changes: [{ key: 'calendar', value: calendar, basis: 'A', source: '试用' }],
  });
  await chair.change('POST', `${polls}/${id}/publish-roll`, { roll_version: version });
  const ends = Date.parse(
    (await program.ok<Schema<'Poll'>>('GET', `/api/v1/public/polls/${id}`)).periods[0]?.ends ?? '',
  );
  await program.wait((ends - (await program.now())) / 1000 + 1);
  await chair.signIn();
  const midnight = (days: number): string =>
    new Date((Math.ceil((ends + 1) / 86_400_000) + days) * 86_400_000 - 8 * 3_600_000).toISOString();
  await chair.change('POST', `${polls}/${id}/announce`, { opens: midnight(30), closes: midnight(40) });
  await chair.ok('POST', `${polls}/${id}/voters`, { body: { made_by: 'service', because: '业主同意由系统制作' } });
  return id;
}

async function setUp(program: Program): Promise<{ chair: Person; community: string; poll: string }> {
  const operator = await program.operator();
  const community = (
    await operator.ok<Schema<'Community'>>('POST', '/api/v1/communities', {
      body: { name: '湖光小区', address: '湖光路 1 号', rules: 'jilin-changchun' },
    })
  ).id;
  const chair = await operator.brings(community, 'chair');
  const imports = `/api/v1/communities/${community}/roll/imports`;
  const { id } = await chair.ok<Schema<'RollImport'>>('POST', imports, { raw: new TextEncoder().encode(ROLL) });
  const { version } = await chair.ok<Schema<'TakenRoll'>>('POST', `${imports}/${id}/take`, {
    body: {},
    headers: { 'If-Match': '"1"' },
  });
  const poll = await createPollWithSlips(program, chair, community, version.id);
  await addCoOwner(program, chair, community);
  return { chair, community, poll };
}

test('explains why three flats share one vote, and lists the changes to the roll', async ({ browser, program }) => {
  const { chair, community } = await setUp(program);
  const { page, complaints, outside, close } = await sitDown(browser, program, chair, `/c/${community}/roll`);
  await page.getByRole('link', { name: '3栋2单元202' }).waitFor();
  expect(await axeViolations(page)).toEqual([]);

  await page.getByRole('link', { name: '谁算一票' }).click();
  const row = page.getByRole('row', { name: '丁**' });
  await row.getByText('3 套合起来算 1 人 · 240.00 ㎡').waitFor();
  expect(await row.getByRole('link').allInnerTexts()).toEqual(['3栋2单元101', '3栋2单元102', '3栋2单元201']);
  expect(await page.getByRole('row').count()).toBe(2);
  expect(await axeViolations(page)).toEqual([]);
  await page.getByLabel('显示').selectOption('all');
  await page.getByRole('searchbox').fill('3栋2单元301室');
  await page.keyboard.press('Enter');
  await page.getByText('共 1 条').waitFor();
  await page.getByRole('row', { name: '李**' }).waitFor();

  await page.getByRole('link', { name: '版本和改动' }).click();
  await page.getByRole('row', { name: '第 1 版' }).waitFor();
  expect(await page.getByRole('row', { name: '第 1 版' }).getByRole('link').count()).toBe(0);
  await page.getByRole('row', { name: '第 2 版' }).getByRole('link', { name: '看改了什么' }).click();
  await page.getByRole('row', { name: '3栋2单元202' }).getByText('李**、王** · 80.00 ㎡ · 住宅').waitFor();
  expect(await axeViolations(page)).toEqual([]);

  await page.getByRole('link', { name: '产权人部分相同' }).click();
  await page.getByRole('button', { name: '一套单独所有' }).click();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: '记下：算两票' }).click();
  await page.getByText('✓ 已核对权证：一套单独所有，一套和别人共有').waitFor();
  const [newest] = (
    await chair.ok<{ items: Schema<'RollVersion'>[] }>('GET', `/api/v1/communities/${community}/roll/versions`)
  ).items;
  const { items } = await chair.ok<{ items: Schema<'Overlap'>[] }>(
    'GET',
    `/api/v1/communities/${community}/roll/versions/${newest?.id}/overlaps`,
  );
  expect(items[0]?.decision?.reason).toBe('已核对权证：一套单独所有，一套和别人共有');
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});

test('issues a replacement slip in person and records its delivery', async ({ browser, program }) => {
  const { chair, community, poll } = await setUp(program);
  const slip = async () =>
    (
      await chair.ok<{ polls: Schema<'VoterInPoll'>[] }>(
        'GET',
        `/api/v1/communities/${community}/roll/card?unit=3-2-101`,
      )
    ).polls.find((one) => one.poll === poll)?.slip;
  const { page, complaints, outside, close } = await sitDown(browser, program, chair, `/c/${community}/roll`);
  await page.getByRole('link', { name: '3栋2单元102' }).click();
  // The three flats share one slip.
  await page.getByText('没有送达记录').waitFor();
  await page.getByRole('link', { name: '3栋2单元101' }).first().waitFor();
  await page.getByText('3 套合起来算 1 人').waitFor();
  await page.getByRole('button', { name: '打电话联系' }).click();
  await page.getByRole('link', { name: '13900000001' }).waitFor();
  expect(await axeViolations(page)).toEqual([]);

  await page.getByRole('button', { name: '补一张通知单' }).click();
  await page.getByLabel('丢了').check();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: '作废旧的，补新的' }).click();
  await page.getByRole('heading', { name: '通知单 3栋2单元101' }).waitFor();
  await page.evaluate(() => (window.print = () => undefined));
  await page.getByRole('button', { name: '打印' }).click();
  await page.getByRole('button', { name: '已经当面交给本人' }).click();
  await page.getByText('已记下：通知单当面交给了本人').waitFor();
  expect(await slip()).toMatchObject({
    number: 1,
    state: 'handed_over',
    deliveries: [{ how: 'in_person', current: true }],
  });
  await page.getByText('已经送到').waitFor();

  await page.getByRole('button', { name: '撤销' }).click();
  await page.getByText('没有送达记录').waitFor();
  expect(await slip()).toMatchObject({ state: 'waiting', deliveries: [{ taken_back: 'other' }] });
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});
