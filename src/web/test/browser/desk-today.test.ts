/** Today shows a running election as a timeline, one next step and one line for each task, whatever else is going on. */
import type { Locator, Page } from '@playwright/test';
import type { Schema } from '../../src/base/query.ts';
import { goTo, inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { PASSWORD } from './program.ts';
import { inSight } from './sight.ts';
import { shoot } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { Voting } from './voting.ts';

const ELECTION = '首次业主大会会议';
const ROOF = '修理屋顶';
const COMMITTEE_ITEM = { type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 5, alternates: 1 };
const FIRST_FIVE = [[0, 1, 1, 1, 1, 1, 0]];

test.use({ serveOptions: SPRING });

async function draftRoofPoll({ chair, community }: Stage): Promise<void> {
  const items = [{ type: 'matter', subject: 'other_major', title: '是否修理屋顶', text: '费用从公共收益支出。' }];
  await chair.ok('POST', `/api/v1/communities/${community}/polls`, { body: { title: ROOF, items } });
}

/** Returns the text of each row whose explanation takes more than one line, or is cut with no way to read on. */
const findUnboundedRows = (page: Page): Promise<string[]> =>
  page.locator('.task-card .tasks > li:visible').evaluateAll((rows) =>
    rows
      .filter((row) => {
        const hint = row.querySelector('.task-hint');
        if (!hint) return true;

        const lines = hint.getBoundingClientRect().height / parseFloat(getComputedStyle(hint).lineHeight);
        const isDeadEnd = hint.scrollWidth > hint.clientWidth && !row.querySelector('.task-more');
        return Math.round(lines) !== 1 || isDeadEnd || row.querySelector('.grow > p') !== null;
      })
      .map((row) => row.textContent),
  );

async function expectOneLineEach(page: Page): Promise<void> {
  for (const width of [360, 1366]) {
    await page.setViewportSize({ width, height: 768 });
    await expect.poll(() => findUnboundedRows(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
  }
}

/** The count runs by itself, and adds and removes tasks, so the page and the service are compared until they agree. */
async function findMissingTasks(page: Page, { chair, community }: Stage): Promise<string[]> {
  const { tasks } = await chair.ok<Schema<'EstateTasks'>>('GET', `/api/v1/communities/${community}/tasks`);
  const shown = await page.locator('.next-step h2, .task-card .task-title').allTextContents();
  const expected = tasks.filter(({ mine, urgency }) => mine || urgency !== 'optional');
  return expected.map(({ title }) => title.zh).filter((title) => !shown.includes(title));
}

/** Opens Today afresh, and checks it in both languages and at both widths. `stop` is the timeline's current stage. */
async function expectElection(page: Page, stage: Stage, stop: RegExp, picture: string): Promise<void> {
  await stage.chair.signIn();
  await page.context().request.post(`${stage.program.url}/api/v1/sessions`, {
    data: { login: stage.chair.login, password: PASSWORD },
  });
  await page.reload();

  await expect(page.locator('.road [aria-current]')).toHaveText(stop);
  await expect(page.locator('.poll-switch')).toContainText(ELECTION);
  expect(await inSight(page.locator('.road, .next-step, .task-card h2'))).toBe(3);
  await expect.poll(() => findMissingTasks(page, stage)).toEqual([]);
  await expectOneLineEach(page);
  await inspect(page, `today-${picture}`);

  await page.getByRole('button', { name: 'English' }).click();
  await expectOneLineEach(page);
  await shoot(page, `desk-today-${picture}-en`);
  await page.getByRole('button', { name: '中文' }).click();
}

const findRow = (page: Page, title: string): Locator => page.locator('.tasks > li').filter({ hasText: title });

test('Today follows an election through every phase beside another poll', async ({ browser, program }) => {
  const stage = await Stage.new(program, [], [COMMITTEE_ITEM]);
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await draftRoofPoll(stage);
  const { page, complaints } = await sitDown(browser, program, stage.chair);

  await test.step('before the announcement', async () => {
    await expectElection(page, stage, /准备/, 'draft');
    await expect(page.locator('.running .card')).toHaveText([new RegExp(ROOF)]);

    await page.locator('.road').click();
    await page.getByRole('heading', { name: '全部日程' }).waitFor();
    await goTo(page, '今天', '今天');

    await stage.publishRoll();
    await stage.waitFor('roll');
    await stage.step('open-nomination', {});
    for (const owner of OWNERS.slice(0, 6)) await stage.nominate(owner);
    await expectElection(page, stage, /报名/, 'nominations');
  });

  await test.step('once it is announced, Details unfolds what a line leaves out', async () => {
    await stage.publishCandidates();
    await stage.waitFor('candidates');
    await stage.announce();
    await stage.says(HELPER);
    await expectElection(page, stage, /会议公告/, 'announced');

    await page.setViewportSize({ width: 360, height: 640 });
    const hint = findRow(page, '指定钥匙保管人').locator('.task-hint');
    const isCut = (): Promise<boolean> => hint.evaluate((element) => element.scrollWidth > element.clientWidth);
    expect(await isCut()).toBe(true);
    await page.getByRole('button', { name: '详情：指定钥匙保管人' }).click();
    expect(await isCut()).toBe(false);
    await page.setViewportSize({ width: 1366, height: 768 });
  });

  await test.step('voting', async () => {
    await voting.open();
    for (const number of [1, 2, 3]) await voting.vote(number, FIRST_FIVE);
    await expectElection(page, stage, /投票/, 'voting');
    expect(await inSight(page.locator('.gauge'))).toBe(2);
  });

  await test.step('the other poll opens on its own screen, and Today returns to the election', async () => {
    await page.getByRole('button', { name: /^切换表决/ }).click();
    await page.getByRole('button', { name: ROOF }).first().click();
    await page.getByRole('heading', { name: ROOF, level: 1 }).waitFor({ state: 'attached' });

    await goTo(page, '今天', '今天');
    await expect(page.locator('.poll-switch')).toContainText(ELECTION);
    await goTo(page, '业主名册');
    await expect(page.locator('.poll-switch')).toContainText(ELECTION);
    await goTo(page, '今天', '今天');
  });

  await test.step('the count and the result', async () => {
    for (const number of [4, 5, 6, 7]) await voting.vote(number, FIRST_FIVE);
    await voting.end();
    await expectElection(page, stage, /截止/, 'counting');

    await voting.count();
    await expectElection(page, stage, /计票/, 'counted');
    await page.getByRole('button', { name: '公布结果', exact: true }).click();
    await page.getByRole('dialog').locator('.step-result').waitFor();

    // A row in the task list leads to the same confirmation.
    await page.goto(`${program.url}/desk#/c/${stage.community}/p/${stage.poll}?confirm=publish_result`);
    await page.locator('.milestones').waitFor();
    await page.getByRole('dialog').locator('.step-result').waitFor();
    await page.keyboard.press('Escape');
    await goTo(page, '今天', '今天');

    await stage.step('publish-result', {});
    await expectElection(page, stage, /结果/, 'result');
    await expect(page.locator('.gauge')).toHaveCount(2);

    // The eighth owner has neither voted nor a recorded delivery.
    await goTo(page, '投票', '各户');
    await page.getByText('送达不能再补登').waitFor();
  });
  expect(complaints).toEqual([]);
});

test('Today shows a paper-only election', async ({ browser, program }) => {
  const stage = await Stage.new(program, [], [COMMITTEE_ITEM]);
  await stage.chair.change(
    'PUT',
    stage.path,
    { title: ELECTION, items: [COMMITTEE_ITEM], paper_only: true },
    stage.path,
  );
  await draftRoofPoll(stage);
  await stage.toAnnouncement();
  const { page, complaints } = await sitDown(browser, program, stage.chair);
  await expectElection(page, stage, /会议公告/, 'paper-announced');

  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await stage.chair.ok('POST', `${stage.path}/voters`, { body: { made_by: 'service', because: '只用纸质选票' } });
  await voting.noticeHangs('meeting');
  await stage.chair.ok('POST', `${stage.path}/opening`, { body: { service_key: true } });
  await voting.opens();
  await expectElection(page, stage, /投票/, 'paper-voting');
  expect(complaints).toEqual([]);
});

test('a committee in office sees the timeline only while an election is running', async ({ browser, program }) => {
  const stage = await Stage.new(program, [], [COMMITTEE_ITEM]);
  const members = OWNERS.slice(0, 5).map(([, name], index) => ({ name, office: index === 0 ? 'director' : 'member' }));
  await stage.importRoll();
  await stage.chair.ok('POST', `/api/v1/communities/${stage.community}/terms`, {
    body: { starts_on: '2021-06-01', ends_on: '2026-05-31', seats: 5, members },
  });
  await draftRoofPoll(stage);
  const { page, complaints } = await sitDown(browser, program, stage.chair);
  await expectElection(page, stage, /准备/, 'committee');
  await page.getByRole('link', { name: '开会' }).waitFor();

  // The committee's accounts are long overdue, but they do not displace the election's next step.
  await expect(page.locator('.next-step h2')).toHaveText('公布业主名册');
  await expect(page.locator('.task-card .task-title').first()).toHaveText('公布公共收益的账目');

  await stage.step('cancel', { reason: '改期再选' });
  await page.reload();
  await page.locator('.tasks > .first').waitFor();
  await expect(page.locator('.road')).toHaveCount(0);
  await inspect(page, 'today-committee-without-election');
  expect(complaints).toEqual([]);
});
