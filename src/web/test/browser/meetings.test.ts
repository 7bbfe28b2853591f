/** Follows a committee meeting from Today to the community page, with five of seven seats filled. */
import { goTo, inspect, sitDown } from './desk.ts';
import { Estate } from './estate.ts';
import { expect, SPRING, test } from './fixtures.ts';
import { shoot } from './site.ts';
import { pressButton, SCAN } from './story.ts';

test.use({ serveOptions: SPRING });

test('calling, holding and publishing a meeting creates and clears the matching tasks', async ({
  browser,
  program,
}) => {
  const estate = await Estate.create(program);
  const members = ['赵一', '钱二', '孙三', '李四', '周五'].map((name, index) => ({
    name,
    office: index === 0 ? 'director' : 'member',
  }));
  await estate.chair.ok('POST', `${estate.path}/terms`, {
    body: { starts_on: '2025-01-01', ends_on: '2029-12-31', seats: 7, members },
  });
  const planner = await sitDown(browser, program, estate.chair, `/c/${estate.community}/meetings`);
  let { page } = planner;
  const follow = (name: string | RegExp): Promise<void> => page.getByRole('link', { name }).first().click();
  const confirm = (): Promise<void> => page.getByRole('dialog').getByRole('button', { name: '确认公告' }).click();

  await follow('安排会议');
  await page.getByLabel('开会日期').fill('2026-03-08');
  await page.getByLabel('地点').fill('社区活动室');
  await page.getByLabel('议程', { exact: true }).fill('1. 修理东门的门禁\n2. 补种草坪');
  await inspect(page, 'meeting-plan');
  await pressButton(page, '保存，下一步');
  await pressButton(page, '公告议程');
  await page.getByText('议程本应最晚 3月1日公告').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: '返回', exact: true }).click();
  await follow('修改草稿');
  await page.getByLabel('开会日期').fill('2026-03-09');
  await pressButton(page, '保存，下一步');
  await pressButton(page, '公告议程');
  await page.getByRole('dialog').getByText('2. 补种草坪').waitFor();
  await inspect(page, 'meeting-agenda');
  await confirm();
  await page.getByRole('heading', { name: '等待开会' }).waitFor();
  await page.getByRole('button', { name: '标为已办：把会议议程告知居委会' }).waitFor();
  await inspect(page, 'meeting-called');

  await follow(/^今天/);
  await page.waitForURL((url) => !url.hash.includes('meetings'));
  const tell = page.getByRole('listitem').filter({ hasText: '把会议议程告知居委会' });
  await tell.locator('.task-more').click();
  expect(await tell.innerText()).toMatch(/最晚 3月4日 · 依据：《吉林省物业管理条例》第 49 条/);
  await inspect(page, 'today-duties');
  await tell.getByRole('button', { name: /^标为已办/ }).click();
  await pressButton(page, '确实办完了');
  await tell.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: '撤销', exact: true }).first().click();
  await tell.waitFor();
  await follow(/：公布公共收益的账目/);
  expect([await page.getByLabel('开始日期').inputValue(), await page.getByLabel('截止日期').inputValue()]).toEqual([
    '2025-01-01',
    '2025-12-31',
  ]);
  await page.getByLabel('开始日期').fill('2025-07-01');
  await page.getByText('2025年1月1日至2025年6月30日的账目也该公布').waitFor();
  await planner.close();

  await program.wait(7 * 86_400);
  const clerk = await sitDown(browser, program, estate.chair);
  ({ page } = clerk);
  await follow(/：填好会议记录/);
  await follow('填写会议记录');

  for (const name of ['赵一', '钱二', '孙三', '李四'])
    await page.getByRole('group', { name: '到会的委员' }).getByLabel(name).check();
  for (const item of ['修理东门的门禁', '补种草坪']) await pressButton(page, `+ 表决：${item}`);
  const gate = page.locator('.resolution').first();
  const lawn = page.locator('.resolution').last();
  // The agenda text is not used as the resolution.
  expect([
    await gate.getByLabel('第 1 项决定的内容').inputValue(),
    await gate.getByText('议程：修理东门的门禁').count(),
  ]).toEqual(['', 1]);

  await gate.getByLabel('第 1 项决定的内容').fill('请物业在月底前修好东门的门禁。');
  await lawn.getByLabel('第 2 项决定的内容').fill('四月补种中心花园的草坪。');
  await gate.getByRole('button', { name: '到会的都同意' }).click();
  const votes = { 赵一: '同意', 钱二: '同意', 孙三: '反对' };
  for (const [name, answer] of Object.entries(votes))
    await lawn.getByRole('radiogroup', { name }).getByLabel(answer).check();
  await page.getByLabel('讨论情况').fill('孙三认为春天再补种更好。');
  expect([await gate.locator('.tag').innerText(), await lawn.locator('.tag').innerText()]).toEqual(['通过', '未通过']);

  // An absent member cannot count as having agreed.
  await page.getByRole('group', { name: '到会的委员' }).getByLabel('李四').uncheck();
  expect(await gate.locator('.tag').innerText()).toBe('按现有委员计算通过');
  await inspect(page, 'meeting-minutes');
  await pressButton(page, '保存会议记录');

  await page.getByText('同意：赵一 · 钱二；反对：孙三；弃权：无').waitFor();
  const next = page.locator('.next-step');
  await next.getByRole('button', { name: '打印会议记录' }).click();
  await page.locator('.sheet-paper').getByText('同意的委员：赵一、钱二、孙三').waitFor();
  await shoot(page, 'meeting-sheet');
  expect((await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
  await pressButton(page, '关闭');
  await inspect(page, 'meeting-held');
  await next.getByLabel('上传签字的记录').setInputFiles(SCAN);
  await pressButton(page, '公告会议结果');
  await confirm();
  await page.getByRole('button', { name: '打印公告' }).waitFor();
  await inspect(page, 'meeting-posted');

  await page.goto(`${program.url}/desk#/c/${estate.community}/meetings`);
  // One missed meeting is counted, but does not trigger a warning.
  await page.getByText('最近一年的出席').click();
  await page.getByRole('row', { name: '周五 1 1' }).waitFor();
  await inspect(page, 'meetings');
  await follow(/^今天/);
  await page.getByText('补选委员').first().waitFor();
  expect(await page.getByText('填好会议记录').count()).toBe(0);
  await page.goto(`${program.url}${estate.page}#/board`);
  await follow('2026年3月9日业主委员会会议决定');
  await page
    .getByText('3 人同意、0 人反对、0 人弃权，按现有委员 5 人计算通过；如按 7 个席位计算，须有 4 人同意。')
    .waitFor();
  expect([...planner.complaints, ...clerk.complaints]).toEqual([]);
  await clerk.close();
});

test('Today lists a meeting requested by members and an expiring contract', async ({ browser, program }) => {
  const estate = await Estate.create(program);
  const members = ['赵一', '钱二', '孙三', '李四', '周五'].map((name, index) => ({
    name,
    office: index === 0 ? 'director' : 'member',
  }));
  await estate.chair.ok('POST', `${estate.path}/terms`, {
    body: { starts_on: '2026-01-01', ends_on: '2030-12-31', seats: 5, members },
  });

  const { page, complaints, close } = await sitDown(
    browser,
    program,
    estate.chair,
    `/c/${estate.community}/meetings/new`,
  );

  await page.getByLabel('这次会是委员提议开的').check();
  await page.getByLabel('委员哪天提议').fill('2026-02-01');
  await page.getByLabel('地点').fill('社区活动室');
  await page.getByLabel('议程', { exact: true }).fill('物业合同快到期了');
  await pressButton(page, '保存，下一步');
  await page.getByText('已经过了期限。请尽快开').waitFor();

  const changeDraft = page.getByRole('link', { name: '修改草稿' }).first();
  await changeDraft.click();
  await page.getByLabel('委员哪天提议').fill('2026-03-01');
  await pressButton(page, '保存，下一步');
  await page.getByText('委员提议的会议最晚 3月8日召开').waitFor();
  await page.getByText('议程请尽早公告').waitFor();
  await shoot(page, 'desk-meeting-demanded');

  await changeDraft.click();
  await page.getByLabel('开会日期').fill('2026-03-08');
  await pressButton(page, '保存，下一步');
  await pressButton(page, '公告议程');
  await page.getByText('委员提议的会议不要推迟').waitFor();
  await pressButton(page, '确认公告');

  await page.getByRole('button', { name: '改期', exact: true }).click();
  await page.getByLabel('改期的原因').fill('活动室装修');
  await pressButton(page, '公告取消，选新的日期');
  await page.getByLabel('开会日期').fill('2026-03-07');
  expect(await page.getByLabel('议程', { exact: true }).inputValue()).toBe('物业合同快到期了');
  await pressButton(page, '保存，下一步');
  await page.getByRole('heading', { name: '公告议程' }).waitFor();

  await page.goto(`${program.url}/desk#/c/${estate.community}/board/new`);
  await page.getByLabel('标题').fill('绿园物业的合同');
  await pressButton(page, '改为物业服务合同');
  await page.getByText('会提醒您请业主表决是否续聘').waitFor();
  await page.getByLabel('开始日期').fill('2023-07-01');
  await page.getByLabel('截止日期').fill('2026-06-30');
  await page.getByLabel('正文').fill('合同可以到物业办公室查阅。');
  await pressButton(page, '看一遍再发布');
  await pressButton(page, '发布');
  await page.getByText('已发布到小区主页').waitFor();

  await goTo(page, '今天');
  expect(await page.getByRole('listitem').filter({ hasText: '召开委员提议的会议' }).innerText()).toMatch(/3月8日前/);
  await shoot(page, 'desk-today-contract');
  await page.getByRole('link', { name: /：请业主表决续聘或另选物业/ }).click();
  await page.waitForURL(/polls\/new/);
  expect(complaints).toEqual([]);
  await close();
});

test('a meeting that was not held can be rescheduled, whether or not its agenda was posted', async ({
  browser,
  program,
}) => {
  const estate = await Estate.create(program);
  const members = ['赵一', '钱二', '孙三', '李四', '周五'].map((name, index) => ({
    name,
    office: index === 0 ? 'director' : 'member',
  }));
  await estate.chair.ok('POST', `${estate.path}/terms`, {
    body: { starts_on: '2026-01-01', ends_on: '2030-12-31', seats: 5, members },
  });
  const plan = { day: '2026-03-01', time: '19:00', place: '社区活动室', agenda: ['补种草坪'] };
  const { id } = await estate.chair.ok<{ id: string }>('POST', `${estate.path}/meetings`, { body: plan });
  const screen = `/c/${estate.community}/meetings/${id}`;
  const planner = await sitDown(browser, program, estate.chair, screen);
  let { page } = planner;
  const readPlan = (): Promise<string[]> =>
    Promise.all([page.getByLabel('开会日期').inputValue(), page.getByLabel('议程', { exact: true }).inputValue()]);

  // The form proposes a day that leaves time for the notice, in place of the past one.
  await page.getByRole('link', { name: '没有开成，改期' }).click();
  expect(await readPlan()).toEqual(['2026-03-10', '补种草坪']);
  await pressButton(page, '保存，下一步');
  await page.getByRole('heading', { name: '公告议程' }).waitFor();
  expect(await estate.chair.ok('GET', `${estate.path}/meetings/${id}`)).toMatchObject({ ...plan, day: '2026-03-10' });
  await pressButton(page, '公告议程');
  await pressButton(page, '确认公告');
  await page.getByRole('heading', { name: '等待开会' }).waitFor();
  await planner.close();

  await program.wait(9 * 86_400);
  const clerk = await sitDown(browser, program, estate.chair, screen);
  ({ page } = clerk);
  await pressButton(page, '没有开成，改期');
  await page.getByLabel('改期的原因').fill('到会的委员不够');
  await pressButton(page, '公告取消，选新的日期');
  expect(await readPlan()).toEqual(['2026-03-19', '补种草坪']);
  expect([...planner.complaints, ...clerk.complaints]).toEqual([]);
  await clerk.close();
});

test('two missed meetings are flagged, and a former member cannot be marked present', async ({ browser, program }) => {
  const { chair, community, path } = await Estate.create(program);
  const members = ['赵一', '钱二', '孙三', '李四', '周五'].map((name, index) => ({
    name,
    office: index === 0 ? 'director' : 'member',
  }));
  const body = { starts_on: '2026-01-01', ends_on: '2030-12-31', seats: 5, members };
  const term = await chair.ok<{ id: string; members: { id: string; name: string }[] }>('POST', `${path}/terms`, {
    body,
  });
  const plan = async (day: string) =>
    (
      await chair.ok<{ id: string }>('POST', `${path}/meetings`, {
        body: { day, time: '19:00', place: '社区活动室', agenda: ['补种草坪'] },
      })
    ).id;
  const present = term.members.filter(({ name }) => name !== '周五').map(({ id }) => id);
  for (const day of ['2026-02-01', '2026-02-10'])
    await chair.change('PUT', `${path}/meetings/${await plan(day)}/minutes`, { present, resolutions: [] });
  const leaver = term.members.find(({ name }) => name === '李四')?.id ?? '';
  await chair.ok('POST', `${path}/terms/${term.id}/events`, {
    body: { kind: 'resigned', member: leaver, day: '2026-02-20' },
  });

  const { page, close } = await sitDown(
    browser,
    program,
    chair,
    `/c/${community}/meetings/${await plan('2026-03-01')}/minutes`,
  );
  await page.getByText('李四在这次会以前已经离任').waitFor();
  expect(await page.getByRole('group', { name: '到会的委员' }).locator('label').allInnerTexts()).toEqual([
    '赵一',
    '钱二',
    '孙三',
    '周五',
  ]);
  await page.goto(`${program.url}/desk#/c/${community}/meetings`);
  expect(await page.locator('tr', { hasText: '缺席达到一半' }).textContent()).toContain('周五');
  await close();
});
