/** Tests the Candidates screen's queue, the shortest way to a published list, and the addresses that it replaced. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/query.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { acceptAs, fillQueue, nominate, readPortrait, startReviews, type Owner } from './nominees.ts';
import { FORM, OWNERS, Stage } from './stage.ts';

/** The phone number that every staff account has in tests. */
const STAFF_PHONE = '13804312345';

const screenOf = (stage: Stage, path: string): string => `/c/${stage.community}/p/${stage.poll}/${path}`;

const waitForReview = (page: Page, name: string): Promise<void> =>
  page.getByRole('heading', { name: `${name}符合参选条件吗？` }).waitFor();

test('the queue opens only what waits for this reviewer', async ({ browser, program }) => {
  const stage = await startReviews(program);
  await fillQueue(stage);

  const { page, complaints, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates'));
  const groups = page.locator('.nomination-queue h2');
  await waitForReview(page, '丁建国');
  await expect(groups).toHaveText(['等您审查 2', '等同事审查 1', '交了表，还没见本人 1', '已通过 4']);
  await page.getByRole('img', { name: '照片：丁建国' }).waitFor();
  await inspect(page, 'candidates');

  await test.step('the list can be previewed, but not yet published', async () => {
    await page.getByRole('link', { name: '预览名单' }).click();
    await expect(page.getByRole('dialog').locator('.nominee')).toHaveCount(4);
    await page.getByRole('dialog').getByText('再审完 3 份，就能公布').waitFor();
    await expect(page.getByRole('button', { name: /^公布这/ })).toHaveCount(0);
    await page.getByRole('button', { name: '先不公布' }).click();
  });

  await test.step('a double click accepts one nominee, and a first review can be undone', async () => {
    await page.getByRole('button', { name: '通过，看下一份' }).dblclick();
    await waitForReview(page, '王桂兰');
    await expect(groups.first()).toHaveText('等您审查 1');

    await page.getByRole('button', { name: '写备注' }).click();
    await page.getByLabel('查到了什么').fill('问过居委会');
    await page.getByRole('button', { name: '通过，看下一份' }).click();
    await waitForReview(page, '张淑芬');
    await page.getByRole('link', { name: '王桂兰' }).click();
    await page.locator('.review-card .lines').getByText('问过居委会').waitFor();

    await page.keyboard.press('j');
    await page.getByRole('button', { name: '看过本人和证件，通过' }).click();
    await page.getByText('等另一位同事审查').waitFor();
    await page.getByRole('button', { name: '撤销' }).click();
    await page.getByRole('button', { name: '看过本人和证件，通过' }).click();
    await page.getByText('等另一位同事审查').waitFor();
  });

  await test.step('after a reload, nothing is opened a second time', async () => {
    await page.goto(`${program.url}/desk#${screenOf(stage, 'candidates')}`);
    await page.reload();
    await page.getByText('点一个名字').waitFor();
    await expect(groups).toHaveText(['等同事审查 3', '已通过 5']);
  });

  expect(complaints).toEqual([]);
  await close();
});

test('a recommender is not led to the nomination, and cannot review it', async ({ browser, program }) => {
  const stage = await startReviews(program, [['901', '钱推荐', STAFF_PHONE]]);
  const unit = { building: '3', stair: '2', room: '101' };
  const body = { origin: { type: 'owners', voters: [OWNERS.length + 1] }, unit, name: '丁建国', form: FORM };
  const { id } = await stage.chair.ok<{ id: string }>('POST', `${stage.path}/nominations`, { body });
  const path = `${stage.path}/nominations/${id}`;
  await stage.chair.change('POST', `${path}/identify`, { form: FORM }, `${path}/look`, 'POST');
  await nominate(stage, OWNERS[1]);

  const { page, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates'));
  await waitForReview(page, '王桂兰');
  await page.getByRole('button', { name: '通过', exact: true }).click();
  await page.getByText('等另一位同事审查').waitFor();

  await page.getByRole('link', { name: '丁建国' }).click();
  await page.getByText('这一份由同事审查').waitFor();
  await expect(page.getByRole('button', { name: /通过/ })).toHaveCount(0);
  await close();
});

test('a dismissed duplicate does not ask for a review, and explains why one is refused', async ({
  browser,
  program,
}) => {
  const stage = await startReviews(program);
  await stage.nominate(OWNERS[0]);
  const body = { unit: { building: '3', stair: '2', room: '101' }, name: '丁建国', form: FORM };
  await program.ok('POST', `/api/v1/public/polls/${stage.poll}/nominations/forms`, { body });

  const { page, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates'));
  await page.getByRole('link', { name: /丁建国.*已有报名/ }).click();
  await page.getByText('这份表不能审查').waitFor();
  await page.getByRole('button', { name: '更多', exact: true }).click();
  await page.getByRole('button', { name: '退回报名表' }).click();
  await page.getByLabel('退回的原因').fill('重复了');
  await page.getByRole('button', { name: '退回报名表' }).click();

  const accept = page.getByRole('button', { name: '看过本人和证件，通过' });
  await page.getByText('已经退回，不用再办').waitFor();
  await expect(accept).toHaveCount(0);

  await page.getByRole('button', { name: '退回错了，仍要审查' }).click();
  await accept.click();
  await expect(page.getByRole('alert')).toHaveText('这位业主已经有一份报名，请办那一份。');
  await expect(accept).toHaveCount(0);
  await close();
});

test('the last review and publication take three clicks, even if strokes cannot order the names', async ({
  browser,
  program,
}) => {
  const latin: Owner = ['901', 'David Lee', '13900000090'];
  const namesake: Owner = ['902', '丁建国', '13900000091'];
  const stage = await startReviews(program, [latin, namesake]);
  for (const [index, owner] of [latin, ...OWNERS.slice(0, 5)].entries())
    await stage.nominate(owner, readPortrait(index + 1));
  await acceptAs(stage.members[0]!, stage, await nominate(stage, namesake, readPortrait(7)));

  const { page, complaints, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates'));
  await page.getByRole('button', { name: '通过', exact: true }).click();
  await page.getByRole('link', { name: '公布候选人' }).click();
  await expect(page.getByRole('dialog').getByRole('img', { name: /^照片/ })).toHaveCount(7);
  await page.getByRole('dialog').getByText('有候选人同名').waitFor();
  await inspect(page, 'candidates-publish');
  await page.getByRole('button', { name: '公布这 7 位候选人' }).click();
  await page.getByText('候选人已经公布').waitFor();

  const list = await program.ok<Schema<'CandidateList'>>('GET', `/api/v1/public/polls/${stage.poll}/candidates`);
  expect(list.reason).toBe('按笔画分不出先后的，先报名的在前。');
  expect(list.candidates.slice(0, 2).map(({ building }) => building)).toEqual(['3栋2单元101室', '3栋2单元902室']);
  expect(list.candidates[6]?.name).toBe('David Lee');

  await page.goto(`${program.url}/desk#${screenOf(stage, 'candidates')}`);
  await expect(page.locator('.standing > li > span')).toHaveText(list.candidates.map(({ name }) => name));
  await inspect(page, 'candidates-published');
  expect(complaints).toEqual([]);
  await close();
});

test('the reviewer sees who approved the registration behind a nominee’s phone number', async ({
  browser,
  program,
}) => {
  const stage = await startReviews(program);
  const community = `/api/v1/communities/${stage.community}`;
  const findFirstId = async (list: string): Promise<string> =>
    (await stage.chair.ok<{ items: { id: string }[] }>('GET', `${community}/${list}`)).items[0]!.id;

  const [room, name] = OWNERS[0];
  const phone = '13904318888';
  const claim = { unit: { building: '3', stair: '2', room }, name, phone, basis: 'certificate' };
  await program.ok('POST', `/api/v1/public/communities/${stage.community}/claims`, { body: claim });
  await stage.chair.ok('POST', `${community}/claims/${await findFirstId('claims')}/confirm`, {
    body: { base: await findFirstId('roll/versions'), becomes: 'contact', answer: '已登记' },
    headers: { 'If-Match': '"1"' },
  });
  await nominate(stage, [room, name, phone]);

  const { page, close } = await sitDown(browser, program, stage.members[0]!, screenOf(stage, 'candidates'));
  await page.getByText(/号码来自业主登记，王小明 .*核对通过/).waitFor();
  await expect(page.getByText('不一定是本人')).toHaveCount(0);
  await close();
});

test('after the announcement, the chair gets from a nomination to striking the candidate off', async ({
  browser,
  program,
}) => {
  const stage = await Stage.new(program);
  await stage.toAnnouncement();

  const { page, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates'));
  await page.getByRole('link', { name: '丁建国' }).click();
  await page.getByRole('button', { name: '更多', exact: true }).click();
  await page.getByRole('link', { name: '去登记除名' }).click();

  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: '登记退出或除名 王桂兰' }).click();
  await dialog.getByLabel('不符合任职条件').check();
  await dialog.getByLabel('原因').fill('已经卖房');
  await dialog.getByRole('button', { name: '取消' }).click();

  await page.getByRole('button', { name: '登记退出或除名 丁建国' }).click();
  await expect(dialog.getByLabel('原因')).toHaveValue('');
  await expect(dialog.getByRole('radio', { checked: true })).toHaveCount(0);
  await dialog.getByRole('radio').first().check();
  await dialog.getByRole('button', { name: '登记退出或除名' }).click();

  await expect(page.getByRole('button', { name: /^登记退出或除名/ })).toHaveCount(5);
  await inspect(page, 'candidates-strike');
  await close();
});
