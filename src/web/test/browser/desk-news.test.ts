/** Tests that whatever a screen calls published can be printed, and that a board can be dropped from a notice. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, test as base } from './fixtures.ts';
import { Stage } from './stage.ts';
import { appointTellers } from './tellers.ts';
import { PHOTO, postNotice } from './voting.ts';

const test = base.extend<{ stage: Stage }>({
  stage: async ({ program }, use) => {
    const stage = await Stage.new(program);
    await stage.toAnnouncement();
    await use(stage);
  },
});

const screenOf = ({ community, poll }: Stage, screen: string): string => `/c/${community}/p/${poll}/${screen}`;

/** Posts the entry whose preview is open, and returns the text of its printout. */
async function postAndPrint(page: Page): Promise<string> {
  await page.getByRole('dialog').getByRole('button', { name: '发布', exact: true }).click();
  await page.getByRole('button', { name: '打印公告' }).click();
  return page.locator('.sheet-paper .notice').innerText();
}

async function listBlockers({ chair, path }: Stage): Promise<string[]> {
  const { next } = await chair.ok<Schema<'PollRoad'>>('GET', `${path}/road`);
  return next?.blockers.map(({ code, until }) => `${code} ${until}`) ?? [];
}

test('a withdrawal is printed from the screen that records it', async ({ browser, program, stage }) => {
  const { page, complaints } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates'));
  await page.getByRole('button', { name: '登记退出或除名 丁建国' }).click();
  await page.getByRole('radio').first().check();
  await page.getByRole('dialog').getByRole('button', { name: '登记退出或除名' }).click();

  await page.getByRole('button', { name: '印出来张贴' }).waitFor();
  await inspect(page, 'news-strike');
  await page.getByRole('button', { name: '印出来张贴' }).click();

  expect(await postAndPrint(page)).toMatch(/首次业主大会会议[^]*1 号候选人丁建国：本人已退出，不能当选[^]*筹备组/);
  expect(complaints).toEqual([]);
});

test('equal answers to objections share a paragraph that names nobody', async ({ browser, program, stage }) => {
  const answer = { decision: 'rejected', summary: '投票时间太短', answer: '投票期符合规则。' };
  for (const text of ['十天不够', '请延长']) await stage.object(text, answer, 'notice');

  const screen = screenOf(stage, 'objections?state=answered');
  const { page } = await sitDown(browser, program, stage.members[0]!, screen);
  await page.getByRole('button', { name: '印出来张贴' }).first().waitFor();
  await inspect(page, 'news-answers');
  await page.getByRole('button', { name: '印出来张贴' }).first().click();

  const printed = await postAndPrint(page);
  expect(printed).toMatch(/第 1、2 号异议：投票时间太短\s+答复（不成立）：投票期符合规则。/);
  expect(printed).not.toMatch(/王[小*]|十天不够/);
});

test('the notices screen offers a correction of the roll and the reason for going back', async ({
  browser,
  program,
}) => {
  const stage = await Stage.new(program);
  await stage.publishRoll();
  await stage.step('go-back', { to: 'draft', reason: '议题还要商量' });
  await stage.publishRoll();

  const units = `/api/v1/communities/${stage.community}/roll/units`;
  const { items } = await stage.chair.ok<{ items: { id: string }[] }>('GET', units);
  await stage.chair.ok('POST', `${units}/${items[0]?.id}/correct`, {
    body: { area_centi_m2: 9000, reason: '按房产证' },
  });

  const { page } = await sitDown(browser, program, stage.chair, screenOf(stage, 'notices'));
  await page.getByRole('button', { name: '印出来张贴 表决程序情况说明' }).waitFor();
  await inspect(page, 'news-list');
  await page.getByRole('button', { name: '印出来张贴 表决程序情况说明' }).click();
  await page.getByRole('dialog').getByText('原因：议题还要商量').waitFor();

  await page.goBack();
  await page.getByRole('button', { name: '印出来张贴 业主名册更正公告' }).click();
  expect(await postAndPrint(page)).toMatch(/3栋2单元101：原为.*80\.56.*现为.*90\.00/);
});

test('a misprinted name gets a correction that holds nothing up', async ({ browser, program, stage }) => {
  await postNotice(stage, 'meeting');
  const blockers = await listBlockers(stage);

  const { page } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates'));
  await page.getByRole('button', { name: '名字印错了 丁建国' }).click();
  await page.getByLabel('正确的姓名').fill('丁健国');
  await inspect(page, 'misprint');
  await page.getByRole('button', { name: '写更正公告' }).click();
  await page.getByRole('button', { name: '读过了，定稿' }).click();

  await expect(page.locator('.sheet-paper .notice')).toContainText(/1 号候选人.*“丁建国”，应为“丁健国”.*还是同一个人/);
  expect(await listBlockers(stage)).toEqual(blockers);
});

test('the chair drops a board from a final notice, and restores it', async ({ browser, program, stage }) => {
  const { chair, path } = stage;
  const { id, parts, window } = await chair.ok<Schema<'Notice'>>('POST', `${path}/notices`, {
    body: { kind: 'meeting' },
  });
  const notice = `${path}/notices/${id}`;
  await chair.change('PUT', notice, { parts, places: ['大门', '车库公告栏'], ...(window && { window }) }, notice);
  await chair.change('POST', `${notice}/freeze`, {}, notice);
  await chair.ok('POST', `${notice}/postings?seen=hangs&place=${encodeURIComponent('大门')}`, {
    raw: Buffer.from(PHOTO, 'base64'),
  });

  const { page } = await sitDown(browser, program, chair, screenOf(stage, `notices/${id}`));
  await page.getByRole('button', { name: '这里不贴 车库公告栏' }).click();
  await page.getByLabel('为什么不贴').fill('车库没有公告栏');
  await page.getByRole('dialog').getByRole('button', { name: '这里不贴' }).click();
  await page.getByText('每个位置都有照片了').waitFor();
  await inspect(page, 'notice-dropped');

  await page.getByRole('button', { name: '恢复 车库公告栏' }).click();
  await page.getByText('2 个位置，1 个已拍照').waitFor();
});

test('the printing screen gives the pages of a ballot, and says to print on one side', async ({ browser, program }) => {
  const proposal = { type: 'matter', subject: 'other_major', text: '关于这个事项的说明。'.repeat(12) };
  const proposals = ['一', '二', '三', '四'].map((number) => ({ ...proposal, title: `事项${number}` }));
  const election = { type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 5, alternates: 0 };
  const stage = await Stage.new(program, [], [election, ...proposals]);
  await stage.toAnnouncement();
  const [teller] = await appointTellers(stage);
  await stage.chair.ok('POST', `${stage.path}/voters`, { body: { made_by: 'service', because: '业主同意由系统制作' } });

  const { page } = await sitDown(browser, program, teller, screenOf(stage, 'homes'));
  await page.getByRole('checkbox', { name: '全选' }).check();
  await expect(page.locator('.selection')).toContainText(/请单面打印.*每户的选票有 2 页，请订在一起/);
  await inspect(page, 'papers-two-pages');

  await page.getByRole('button', { name: '打印 8 张纸质选票' }).click();
  await expect(page.locator('.sheet-paper .mark').first()).toContainText('共 2 页');
});
