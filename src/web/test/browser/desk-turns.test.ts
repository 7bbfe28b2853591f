/** Covers the points where a first-time user can get stuck before announcing a poll. */
import type { Schema } from '../../src/base/asked.ts';
import { DAY } from '../../src/desk/local-time.ts';
import { confirmWarnings, goTo, inspect, open, openTab, sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { PASSWORD } from './program.ts';
import { FORM, HELPER, idNumber, Stage } from './stage.ts';
import { nameTeam } from './team.ts';

const addDays = (day: string, days: number) => new Date(Date.parse(day) + days * DAY).toISOString().slice(0, 10);

test('the error for a short password says that it is too short', async ({ browser, program }) => {
  const { page, close } = await open(browser, program, program.operatorLink().slice(program.url.length));
  await page.getByLabel('姓名').fill('王立');
  await page.getByLabel('登录名').fill('wang.li');
  await page.getByLabel('密码', { exact: true }).fill('春天的花开了');
  await page.getByRole('button', { name: '加入' }).click();
  await page.locator('.field.wrong').getByText('太短了').waitFor();
  await close();
});

test('a user who accepted an invitation can still sign in if the first attempt fails', async ({ browser, program }) => {
  const { page, close } = await open(browser, program, program.operatorLink().slice(program.url.length));
  await page.getByLabel('姓名').fill('张新');
  await page.getByLabel('登录名').fill('zhang.xin');
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await page.route('**/api/v1/sessions', (route) => route.abort());
  await page.getByRole('button', { name: '加入' }).click();
  await page.getByRole('heading', { name: '账号设好了' }).waitFor();
  await page.unroute('**/api/v1/sessions');
  expect(await page.getByLabel('登录名').inputValue()).toBe('zhang.xin');
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: '今天要做的事' }).waitFor();
  await close();
});

test('a problem that blocks publishing the roll links to the screen that resolves it', async ({ browser, program }) => {
  const operator = await program.operator();
  const { id } = await operator.ok<{ id: string }>('POST', '/api/v1/communities', {
    body: { name: '南湖小区', address: '南湖路', rules: 'national' },
  });
  const chair = await operator.brings(id, 'chair');

  // She owns one flat alone and another with her husband.
  const roll = `楼栋,单元,房号,专有面积,权利人姓名,证件号码\n1,1,101,80.00,丁兰,${idNumber(1)}\n1,1,102,80.00,丁兰、王强,${idNumber(1)}、${idNumber(2)}\n`;
  const imports = `/api/v1/communities/${id}/roll/imports`;
  const made = await chair.ok<{ id: string }>('POST', imports, { raw: new TextEncoder().encode(roll) });
  await chair.ok('POST', `${imports}/${made.id}/take`, { body: {}, headers: { 'If-Match': '"1"' } });

  const { page, complaints, close } = await sitDown(browser, program, chair);
  await page.getByRole('link', { name: /还没有表决/ }).click();
  await page.getByLabel('电话').fill('12345');
  await page.getByLabel(/^在哪里/).fill('门卫室');
  await page.getByRole('button', { name: '就用这份，新建' }).click();
  await page.getByText('已经新建').waitFor();
  await nameTeam(page, ['刘敏', '陈志远']);

  await openTab(page, '进度');
  await page.getByRole('link', { name: '去处理' }).click();
  await page.getByRole('button', { name: /一套单独所有/ }).click();
  await page.getByRole('button', { name: '记下：算两票' }).click();
  await page.getByRole('button', { name: '改写原因' }).waitFor();
  await openTab(page, '进度');

  // The preview matches the future draft, including the contact for owners.
  const poll = `/api/v1/communities/${id}/polls/${/\/p\/(\w+)/.exec(page.url())?.[1] ?? ''}`;
  await chair.change('PUT', `${poll}/contact`, HELPER, poll);
  await page.reload();
  await page.getByRole('button', { name: '公布业主名册' }).click();
  await page.getByRole('dialog').getByText('受理人：王书记；地点：社区服务站；电话：0431-88880000').first().waitFor();
  expect(complaints).toEqual([]);
  await close();
});

test('the Today screen lists the tasks of every draft, and hides actions that are not available yet', async ({
  browser,
  program,
}) => {
  // None of the drafts is an election, which would get the screen's timeline.
  const first = await Stage.new(program, [], [{ type: 'matter', subject: 'other_major', title: '是否修理水泵' }]);
  await first.importRoll();
  const titles = ['首次业主大会会议', '更换小区门禁', '修理屋顶', '增设充电棚'];
  for (const title of titles.slice(1)) {
    const items = [{ type: 'matter', subject: 'other_major', title: `是否${title}`, text: '费用从公共收益支出。' }];
    await first.chair.ok('POST', `/api/v1/communities/${first.community}/polls`, {
      body: { title, text: '请业主决定。', items },
    });
  }

  const { page, complaints, close } = await sitDown(browser, program, first.chair);
  await expect.poll(() => page.locator('.running .card .grow').allInnerTexts()).toEqual(titles);
  const rows = await page.locator('.tasks > li').allInnerTexts();
  expect(titles.filter((title) => !rows.some((row) => row.includes(title)))).toEqual([]);

  // The page keeps the service's order, across all polls.
  const { tasks } = await first.chair.ok<Schema<'EstateTasks'>>('GET', `/api/v1/communities/${first.community}/tasks`);
  const own = tasks.filter(({ mine }) => mine);
  const due = own.filter(({ urgency }) => urgency !== 'optional');
  expect(own.map(({ title }, index) => rows[index]?.includes(title.zh))).toEqual(rows.map(() => true));

  const badges = await page.locator('.menu .badge').allTextContents();
  // Today has no badge, so steps taken on a poll's Progress screen are counted only above the list.
  const links = await page
    .locator('.tasks > li')
    .evaluateAll((all) => all.map((row) => row.querySelector('a')?.hash ?? ''));
  expect(links.map((link) => /\/p\/(\w+)/.exec(link)?.[1])).toEqual(own.map(({ poll }) => poll));
  const elsewhere = links.slice(0, due.length).filter((link) => !/\/p\/[^/]+$/.test(link));
  expect(
    badges.reduce((sum, badge) => sum + parseInt(badge), 0),
    links.join(' '),
  ).toBe(elsewhere.length);
  await page
    .locator('.task-card header')
    .getByText(new RegExp(`^${due.length} 件`))
    .waitFor();

  // There is no committee that could meet, and the first poll is not filed.
  expect(await page.locator('.page-actions a').allInnerTexts()).toEqual(['发公告', '问问业主']);
  await inspect(page, 'today-drafts');
  expect(complaints).toEqual([]);
  await close();
});

test('choosing too early a start date shows an explanation before the poll is announced', async ({
  browser,
  program,
}) => {
  const own = await Stage.new(
    program,
    [],
    [{ type: 'matter', subject: 'other_major', title: '是否更换门禁', text: '费用从公共收益支出。' }],
  );
  await own.publishRoll();
  const { page, close } = await sitDown(browser, program, own.chair, `/c/${own.community}/p/${own.poll}`);
  await page.getByRole('button', { name: /发布会议公告$/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox', { name: /名册/ }).fill('街道同意');
  await dialog.locator('.paper').first().waitFor();
  const firstDay = dialog.getByLabel('投票开始', { exact: true }).last();
  const reason = dialog.getByRole('textbox', { name: /^会议公告期/ });
  const lastDay = dialog.getByLabel('投票截止', { exact: true }).last();
  const proposed = await firstDay.inputValue();
  const proposedEnd = await lastDay.inputValue();
  await firstDay.fill('2026-01-05');
  await dialog.locator('.checks').getByText('时间已经过了').waitFor();

  // The reason field appears as soon as the date falls within the notice period, and disappears when it does not.
  await firstDay.fill(addDays(proposed, -10));
  await reason.fill('屋顶漏雨');
  await dialog.locator('.paper').first().waitFor();
  expect(await dialog.locator('.checks').innerText()).toMatch(
    /与投票时间重叠[^]*名册公示期、会议公告期。.*请求法院撤销/,
  );
  expect(await lastDay.inputValue()).toBe(addDays(proposedEnd, -10));
  await firstDay.fill(proposed);
  await reason.waitFor({ state: 'detached' });

  // A closing date that the user chose is preserved.
  await lastDay.fill(addDays(proposedEnd, 3));
  await firstDay.fill(addDays(proposed, 1));
  expect(await lastDay.inputValue()).toBe(addDays(proposedEnd, 3));
  await close();
});

test('the chair opens nominations and reviews a paper form', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  await stage.publishRoll();
  await stage.waitFor('roll');

  await test.step('after a step, the page links to the notice that is due', async () => {
    const { page, complaints, close } = await sitDown(
      browser,
      program,
      stage.chair,
      `/c/${stage.community}/p/${stage.poll}`,
    );

    await page.getByRole('heading', { name: /^写好《/ }).waitFor();
    await page.getByRole('button', { name: '开始审查报名' }).click();
    // The page shows a message while it waits for a slow response.
    await page.route('**/open-nomination', async (route) => {
      await new Promise((resolve) => setTimeout(resolve, 2000));
      await route.continue();
    });

    expect(await page.getByRole('dialog').getByRole('button', { name: '开始审查报名' }).isDisabled()).toBe(true);
    await confirmWarnings(page);
    await page.getByRole('dialog').getByRole('button', { name: '开始审查报名' }).click();
    await page.getByRole('dialog').getByText('正在处理，请稍等…').waitFor();
    await page.getByText('已完成：开始审查报名').waitFor();
    await page.getByRole('link', { name: /写好《候选人报名通知》/ }).waitFor();

    // The skipped notice is still listed.
    await page.getByRole('link', { name: /写好《业主名册公示》/ }).click();
    await page.getByRole('button', { name: /定稿/ }).waitFor();
    expect(complaints).toEqual([]);
    await close();
  });

  await test.step('the person who entered a paper form can review it immediately, but a second review is still required', async () => {
    const body = {
      origin: { type: 'self_nominated' },
      name: '丁建国',
      unit: { building: '3', stair: '2', room: '101' },
      phone: null,
      id_number: null,
      form: FORM,
    };
    // The person who enters a paper form has seen the document, but a second person must check it too.
    await stage.chair.ok('POST', `${stage.path}/nominations`, { body });

    const { page, complaints, close } = await sitDown(
      browser,
      program,
      stage.chair,
      `/c/${stage.community}/p/${stage.poll}/candidates`,
    );
    await goTo(page, '今天');
    await page.getByRole('link', { name: '1 份报名等待审查' }).click();
    await page.getByRole('button', { name: /，通过$/ }).click();
    await page.getByText('等另一位同事审查').waitFor();
    expect(complaints).toEqual([]);
    await close();
  });
});
