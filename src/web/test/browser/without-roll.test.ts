/** A community with no spreadsheet, SMS or ID numbers builds its roll from registrations, and holds a vote. */
import type { BrowserContext } from '@playwright/test';
import type { Schema } from '../../src/base/query.ts';
import { goTo, inspect, open, sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import type { Person, Program } from './program.ts';
import { inSight } from './sight.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { castIt, chooseAll, main, openSlip, seeTitle } from './voter.ts';
import { PHOTO, Voting } from './voting.ts';

test.use({ serveOptions: ['--test-without', 'sms'] });

const RESIDENTS = OWNERS.slice(0, 3);
const MISSING_FLATS = '楼栋,单元,房号,建筑面积\n3,2,202,90.5\n';

async function registerWithProof(
  program: Program,
  community: string,
  phone: BrowserContext,
  [room, name]: readonly [string, string, string],
): Promise<void> {
  const api = `${program.url}/api/v1/public`;
  const response = await phone.request.post(`${api}/communities/${community}/claims`, {
    data: { unit: { building: '3', stair: '2', room }, name, way: 'photo' },
    failOnStatusCode: true,
  });
  const { number, key } = (await response.json()) as Required<Schema<'ClaimMade'>>;

  const upload = { data: Buffer.from(PHOTO, 'base64'), headers: { 'Yepiao-Secret': key }, failOnStatusCode: true };
  await phone.request.put(`${api}/claims/${number}/photo?consent=true`, upload);
  await phone.request.post(`${api}/claims/${number}/files`, upload);
}

async function draftPoll(program: Program, community: string, chair: Person, member: Person): Promise<Stage> {
  const item = { type: 'matter', subject: 'other_major', title: '是否修水泵', text: '更换 3 栋的水泵。' };
  const { id } = await chair.ok<{ id: string }>('POST', `/api/v1/communities/${community}/polls`, {
    body: { title: '业主大会会议', items: [item] },
  });
  const stage = new Stage(program, chair, [member], community, id);

  // With a calendar for every year, the test can run on any day.
  const years = Array.from({ length: 40 }, (_, index) => 2020 + index);
  const value = { utc_offset_minutes: 480, years, holidays: [], working_weekends: [] };
  await chair.change('PUT', `${stage.path}/rules`, {
    changes: [{ key: 'calendar', value, basis: 'A', source: '试用' }],
  });
  await stage.says(HELPER);
  return stage;
}

test('a community without a spreadsheet reaches a verified result', async ({ browser, program }) => {
  const operator = await program.operator();
  const { id: community } = await operator.ok<Schema<'Community'>>('POST', '/api/v1/communities', {
    body: { name: '湖光小区', address: '湖光路 1 号', rules: 'national' },
  });
  const chair = await operator.brings(community, 'chair');
  const member = await chair.brings(community, 'member');

  const { page, complaints } = await sitDown(browser, program, chair);
  const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).last().click();
  const publishing = page.getByRole('button', { name: '公布业主名册', exact: true });
  const phone = await browser.newContext({ viewport: { width: 360, height: 640 }, locale: 'zh-CN' });

  await test.step('Today’s first task leads to a link with which owners register', async () => {
    await page
      .getByRole('link', { name: /还没有业主名册/ })
      .and(page.locator('.main'))
      .click();
    await page.getByRole('heading', { name: '什么表都没有' }).waitFor();
    await inspect(page, 'no-roll-invite');

    await press('发到业主群');
    const link = (await page.getByLabel('发到业主群的话').inputValue()).split('\n').pop() ?? '';
    await page.keyboard.press('Escape');
    const owner = await phone.newPage();
    await owner.goto(link);
    await owner.getByRole('button', { name: '开始登记' }).waitFor();
    await owner.close();
  });

  await test.step('a member approves each registration, and types its area', async () => {
    for (const owner of RESIDENTS) await registerWithProof(program, community, phone, owner);

    const { page: reviewer, complaints: errors } = await sitDown(browser, program, member);
    await reviewer.locator('main a[href$="/claims"]').first().click();
    for (const [index, [room, name]] of RESIDENTS.entries()) {
      await reviewer.getByRole('heading', { name: `的业主${name}吗` }).waitFor();
      await expect(reviewer.getByRole('button', { name: '确认，看下一份' })).toBeEnabled();
      await expect(reviewer.locator('.claim-facts')).toContainText(/业主投票[^]*是原件/);
      await expect(reviewer.getByRole('button', { name: '名册已经是对的' })).toHaveCount(0);
      if (index === 0) await inspect(reviewer, 'no-roll-review');

      await expect(reviewer.getByLabel('面积（平方米）')).toBeFocused();
      await reviewer.keyboard.type('80');
      await reviewer.keyboard.press('Enter');
      await reviewer.getByText(`3栋2单元${room} 已通过`).waitFor();
      await expect(reviewer.locator('.tabs a', { hasText: '导入名册' }).locator('.badge')).toHaveCount(0);
    }
    await reviewer.getByText('都核对完了').waitFor();
    expect(errors).toEqual([]);
  });

  const stage = await draftPoll(program, community, chair, member);
  async function expectPublishingToWait(): Promise<void> {
    await goTo(page, '今天');
    await page.reload();
    const nextStep = page.locator('.next-step');
    await expect(nextStep).toContainText('总套数和总面积');
    await expect(publishing).toHaveCount(0);
    await nextStep.locator('.button.main').click();
  }

  await test.step('the chair cannot publish the roll without the official totals', async () => {
    await expectPublishingToWait();
    await page.getByLabel('全小区一共多少套').fill('4');
    await page.getByLabel('这些房屋的总面积').fill('330.5');
    await page.getByLabel('数字的依据').fill('2009 年房产测绘报告');
    await press('保存总数');
    await page.getByText('名册上有 3 套、240.00 平方米，全小区应有 4 套').waitFor();
    expect(await inSight(page.getByRole('link', { name: '导入缺少的房屋' }))).toBe(1);
    await inspect(page, 'no-roll-totals');
  });

  await test.step('nor before she has imported the missing flats', async () => {
    await expectPublishingToWait();
    await page.getByRole('link', { name: '导入缺少的房屋' }).click();
    await page
      .getByLabel('选择名册文件')
      .setInputFiles({ name: '房屋.csv', mimeType: 'text/csv', buffer: Buffer.from(MISSING_FLATS) });
    await page.getByRole('button', { name: /^业主暂时不详/ }).click();
    await press('采用这份名册');
    await page.getByText('名册和总数对上了').waitFor();
  });

  await test.step('she publishes it with the source of the totals', async () => {
    await page.getByRole('link', { name: '下一步：公布业主名册' }).click();
    await publishing.click();
    const dialog = page.getByRole('dialog');
    await expect(dialog.locator('.paper').first()).toContainText('2009 年房产测绘报告');
    await expect(dialog).toContainText('核对身份证的照片');
    await inspect(page, 'no-roll-publish');
    await dialog.getByRole('button', { name: '公布业主名册' }).click();
    await page.getByText('已完成：公布业主名册').waitFor();
    expect(complaints).toEqual([]);
  });

  const voting = new Voting(stage);
  onTestFinished(() => voting.close());

  await test.step('the registered owners vote with their slips', async () => {
    await stage.waitFor('roll');
    await stage.announce();
    await voting.open();

    for (const [index, [, name]] of RESIDENTS.entries()) {
      const voter = await openSlip(browser, voting.slip(index + 1), {}, phone);
      await expect(voter.page.locator('.ticket')).toContainText(name);
      await main(voter.page).click();
      await seeTitle(voter.page, /是否修水泵/);
      await chooseAll(voter);
      await castIt(voter);
      await voter.page.close();
    }
  });

  await test.step('the result counts the nameless flats too, and /verify accepts it', async () => {
    await voting.end();
    await voting.count();
    await stage.step('publish-result', {});

    const { page: auditor } = await open(browser, program, `/verify?poll=${stage.poll}`);
    await expect(auditor.locator('.conclusion')).toContainText('各项检查都通过', { timeout: 120_000 });
    await expect(auditor.locator('main')).toContainText(/表决有效：1 项通过[^]*3 人\s*75\.0%\s*240\.00 ㎡\s*72\.6%/);
  });
});
