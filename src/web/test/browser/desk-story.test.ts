/**
 * Runs two communities' first elections, from roll import to result. The chair and two members use the browser, while
 * the hundreds of owners are simulated through the API.
 */
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { goTo, openTab, sitDown } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { acceptForms } from './forms.ts';
import { emptyBox, handOver, uploadScan } from './paper-count.ts';
import type { Program, Person } from './program.ts';
import { axeViolations } from './site.ts';
import { FORM, idNumber, type Stage } from './stage.ts';
import { findLink, openProgress, pressButton, SCAN, Story } from './story.ts';
import { appointTellers } from './tellers.ts';
import { main, openSlip } from './voter.ts';
import { Voting } from './voting.ts';

/** Name, building, stairwell and room. */
type Owner = readonly [string, string, string, string];

const ROLL = fileURLToPath(new URL('../../../../tests/data/huguang/roll-dirty.xlsx', import.meta.url));
/** Owners from the roll. There is one more nominee than there are seats. */
const NOMINEES: readonly Owner[] = [
  ['夏琳鹏', '1', '1', '102'],
  ['丁云秀', '1', '1', '201'],
  ['江昌', '1', '1', '202'],
  ['夏峰英', '1', '1', '301'],
  ['邵永', '1', '1', '302'],
  ['刘杰', '1', '1', '401'],
];
const TOWER = ['王伟', '王伟', '丁一鸣', '马小军', '冯建国', '魏丽'].map(
  (name, at): Owner => [name, '', '', `10${at + 1}`],
);
const TOWER_ROLL = [
  '房号,建筑面积,业主姓名,证件号码,手机号',
  ...TOWER.map(([name, , , room], at) => `${room},9${at},${name},${idNumber(at)},1390000000${at}`),
];
/** The number of nominations entered through the staff console. */
const NOMINATIONS_BY_FORM = 3;

const BOARDS = ['1栋公告栏', '2栋公告栏'];

interface Group {
  readonly story: Story;
  readonly chair: Page;
  readonly first: Page;
  readonly second: Page;
  /** Where notices are posted, and who photographs them. */
  readonly places: readonly string[];
  readonly poster: Page;
}
type Election = Group & { readonly stage: Stage };

/**
 * Answers every import question. Applies the first answer that needs no typing to all matching rows, or
 * skips the rows if there is none.
 */
async function answerImportQuestions(page: Page): Promise<void> {
  const card = page.locator('.import-question[aria-busy=false]');
  const done = page.getByText('都核对好了');
  for (let turn = 0; turn < 60; turn += 1) {
    await card.or(done).waitFor();
    if ((await done.count()) > 0) return;
    // Names are not masked for the person who reviews a row.
    expect(await card.innerText()).not.toMatch(/\p{Script=Han}\*\*/u);
    const first = (await card.locator('.import-option b').allTextContents()).findIndex((name) => !name.includes('填'));
    const saved = page.waitForResponse((response) => response.url().endsWith('/causes/answers'));
    if (first >= 0) {
      const answer = card.locator('.import-answer').nth(first);
      const forAll = answer.getByRole('button', { name: /^选这个/ });
      if ((await forAll.count()) > 0) await forAll.click();
      else await page.keyboard.press(String(first + 1));
    } else {
      await page.keyboard.press('x');
      await page.getByRole('dialog').getByRole('radio').first().check();
      await page.keyboard.press('Enter');
    }
    expect((await saved).status()).toBe(201);
  }
}

/**
 * Creates the community and signs up the chair and members. The chair takes the photos if there are two boards, and a
 * member if there is one.
 */
async function formGroup(browser: Browser, program: Program, places: readonly string[]): Promise<Group> {
  const story = new Story(browser, program);
  const operator = await story.acceptInvitation(program.operatorLink(), '运维小李', 'yunwei');
  await story.watch.measure('小区 estate', async () => {
    await operator.getByRole('link', { name: '新建小区' }).click();
    await operator.getByLabel('小区名称').fill('湖光小区');
    await operator.getByLabel('地址').fill('吉林省四平市湖光路 1 号');
    await operator.getByLabel('筹备组哪天成立的？').fill('2026-03-02');
    await operator.getByRole('button', { name: '新建' }).click();
    await operator.getByText('小区建好了').waitFor();
  });
  const chair = await story.acceptInvitation(await story.invite(operator, /组长/), '王建国', 'wang');
  await openTab(chair, '人员与分工');
  const first = await story.acceptInvitation(await story.invite(chair, /成员/), '李秀英', 'li.xy');
  const second = await story.acceptInvitation(await story.invite(chair, /成员/), '赵志强', 'zhao');
  // She changes the locations before she finalises.
  story.readsPreviews = false;
  return { story, chair, first, second, places, poster: places.length > 1 ? chair : first };
}

async function importRoll({ story, chair }: Group, file: string | typeof SCAN): Promise<void> {
  await story.watch.measure('导入名册 roll', async () => {
    await goTo(chair, '今天');
    await findLink(chair, 'roll/import').click();
    const [chooser] = await Promise.all([chair.waitForEvent('filechooser'), chair.getByText('选择名册文件').click()]);
    await chooser.setFiles(file);
    await chair.getByText(file === ROLL ? /还有 .* 行要问您/ : '都核对好了').waitFor();
  });
  await story.watch.measure('核对名册 open rows', () => answerImportQuestions(chair));
  await story.watch.measure('采用名册 take the roll', async () => {
    await chair.getByText('都核对好了').waitFor();
    if (file === ROLL) await chair.getByText(/对业主的产权人部分相同/).waitFor();
    await chair.getByRole('button', { name: '采用这份名册' }).click();
    await chair.getByText(/业主名册第 1 版/).waitFor();
  });
  expect(await axeViolations(chair)).toEqual([]);
}

/** Drafts a poll with the suggested questions, their model texts and a contact. */
async function draftPoll(group: Group): Promise<Election> {
  const { story, chair, first, second } = group;
  await story.watch.measure('表决事项 questions', async () => {
    await goTo(chair, '今天');
    await findLink(chair, 'polls/new').click();
    await chair.getByLabel('电话').fill('0431-88880000');
    await chair.getByLabel(/^在哪里/).fill('社区服务站');
    await chair.getByRole('button', { name: '就用这份，新建' }).click();
    await chair.getByRole('link', { name: /^下一步/ }).waitFor();
  });
  return { ...group, stage: await story.findStage(chair, [first, second]) };
}

const postNotices = ({ story, stage, chair, poster, places }: Election): Promise<void> =>
  story.postDueNotices(stage, chair, poster, places);

async function settleOverlaps(chair: Page): Promise<void> {
  await openTab(chair, '名册');
  await chair.getByRole('link', { name: '产权人部分相同' }).click();
  const usual = chair.getByRole('button', { name: '一套单独所有' });
  for (await usual.first().waitFor(); (await usual.count()) > 0;) {
    const before = await usual.count();
    await usual.first().click();
    await chair.getByRole('button', { name: '记下：算两票' }).first().click();
    await expect.poll(() => usual.count()).toBe(before - 1);
  }
}

async function publishRoll(election: Election): Promise<void> {
  const { story, chair } = election;
  expect(await story.watch.measure('公布名册 publish the roll', () => story.takeStep(chair, '公布业主名册'))).toMatch(
    /规则.*锁定/,
  );
  await postNotices(election);
  await story.waitForNextDate(chair);
  // The display period no longer blocks the step.
  await chair.getByRole('heading', { name: '还差这些' }).waitFor({ state: 'detached' });
  await story.watch.measure('开始审查 start the reviews', () => story.takeStep(chair, '开始审查报名'));
}

async function enterNomination(first: Page, owner: Owner, photo: Buffer): Promise<void> {
  const [name, building, stair, room] = owner;
  await openTab(first, '候选人');
  await first.getByRole('link', { name: '录入纸质报名' }).click();
  await first.getByLabel('姓名', { exact: true }).fill(name);
  await first.getByLabel('楼栋', { exact: true }).fill(building);
  await first.getByLabel('单元', { exact: true }).fill(stair);
  await first.getByLabel('房号', { exact: true }).fill(room);
  await first.getByLabel('男', { exact: true }).check();
  await first.getByLabel('出生年份').fill('1966');
  await first.getByLabel('月份', { exact: true }).fill('3');
  await first.getByLabel('简历', { exact: true }).fill('在小区住了二十年。');
  await first.getByRole('button', { name: '五项都写的“否”' }).click();
  await first.getByLabel('本人在承诺书上签了字').check();
  await first.getByLabel(/本人签字同意公开/).check();
  await first.getByLabel(/我看过本人和身份证件/).check();
  await first
    .locator('input[type=file]')
    .last()
    .setInputFiles({ ...SCAN, buffer: photo });
  await first.getByRole('button', { name: '记下报名' }).click();
  await first.getByRole('heading', { name: `报名已经记下：${name}` }).waitFor();
}

async function reviewNominations(page: Page, count: number): Promise<void> {
  await findLink(page, 'candidates').click();
  await acceptForms(page, count);
}

/** The members enter and review the forms, and the chair gives each its second review. */
async function nominate({ story, stage, chair, first, second }: Election, owners: readonly Owner[]): Promise<void> {
  const blankPage = await story.browser.newPage({ viewport: { width: 300, height: 400 } });
  const photo = await blankPage.screenshot();
  await blankPage.close();

  await story.reopenConsole(first);
  for (const owner of owners.slice(0, NOMINATIONS_BY_FORM))
    await story.watch.measure('报名 a paper form', () => enterNomination(first, owner, photo));
  await story.reopenConsole(second);
  await story.watch.measure('审查 reviews', () => reviewNominations(second, NOMINATIONS_BY_FORM));
  for (const person of [stage.chair, ...stage.members]) await person.signIn();
  for (const [name, building, stair, room] of owners.slice(NOMINATIONS_BY_FORM)) {
    const body = { origin: { type: 'self_nominated' }, unit: { building, stair, room }, name, form: FORM };
    const { id } = await stage.chair.ok<{ id: string }>('POST', `${stage.path}/nominations`, { body });
    const path = `${stage.path}/nominations/${id}`;
    await stage.members[0]?.change('POST', `${path}/identify`, {}, `${path}/look`, 'POST');
    await stage.members[0]?.change('POST', `${path}/reviews`, { verdict: 'accept' }, `${path}/look`, 'POST');
  }
  await story.reopenConsole(chair);
  await story.watch.measure('审查 the chair’s reviews', () => reviewNominations(chair, owners.length));
}

/**
 * Publishes the candidates in stroke order and announces the suggested dates. `reason` explains the order of the two
 * candidates called 王伟.
 */
async function announce(election: Election, reason?: string): Promise<void> {
  const { story, chair } = election;
  await story.watch.measure('公布候选人 publish the candidates', async () => {
    await findLink(chair, 'candidates/publish').click();
    if (reason) {
      await chair
        .getByRole('dialog')
        .getByText(/同名.*王伟/)
        .waitFor();
      await chair.getByLabel('这样排的理由').fill(reason);
    }
    await story.confirmStep(chair, '公布候选人', /^公布这/);
  });
  await postNotices(election);
  await story.waitForNextDate(chair);
  await chair.getByRole('heading', { name: '还差这些' }).waitFor({ state: 'detached' });
  await story.watch.measure('会议公告 announcement', () => story.takeStep(chair, '发布会议公告'));
  await postNotices(election);
  expect(await axeViolations(chair)).toEqual([]);
}

async function seePublicPage(chair: Page): Promise<void> {
  await openProgress(chair);
  const [owners] = await Promise.all([
    chair.context().waitForEvent('page'),
    chair.getByRole('link', { name: '看公开页' }).click(),
  ]);
  await owners.getByRole('heading', { name: '首次业主大会会议', exact: true }).waitFor();
  await expect.poll(() => owners.title()).toBe('湖光小区 · 首次业主大会会议');
  await owners.close();
}

/** Creates a trustee's key, locks the setup with the defaults, and waits for voting to open. */
async function openVoting({ story, stage, chair }: Election): Promise<Voting> {
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.makeKey();

  await story.watch.measure('开票准备 opening', async () => {
    await openTab(chair, '投票准备');
    await pressButton(chair, '全部锁定');

    const dialog = chair.getByRole('dialog');
    const tick = dialog.getByLabel(/的提醒，仍要继续/);
    await tick.or(dialog.locator('[type=submit]:enabled')).first().waitFor();
    // The console recommends three trustees, so it may warn that there is only one.
    expect(
      (await dialog.locator('.checks .found b').allInnerTexts()).filter((text) => !text.includes('保管人')),
    ).toEqual([]);
    if ((await tick.count()) > 0) await tick.check();
    await dialog.getByRole('button', { name: '全部锁定' }).click();
    await chair.getByText('投票到时间会自动开始').waitFor();
  });

  await story.waitForNextDate(chair);
  await stage.comesTo('open');
  await chair.reload();
  return voting;
}

async function openTellerConsole({ story }: Election, teller: Person): Promise<Page> {
  const clerk = await sitDown(story.browser, story.program, teller);
  story.clerks.push(clerk);
  return clerk.page;
}

/**
 * Issues a paper ballot to every owner, printing the first stairwell's in the console. Returns the serials and the
 * printed text.
 */
async function handOut(election: Election, teller: Person): Promise<{ serials: string[]; printed: string }> {
  const { path } = election.stage;
  const page = await openTellerConsole(election, teller);
  await openTab(page, '各户');
  await page.getByRole('checkbox', { name: '全选' }).waitFor();
  const stairChoice = page.getByLabel('看哪个单元');
  if (await stairChoice.isVisible()) await stairChoice.selectOption({ index: 1 });
  await expect(page.locator('tr.stairwell')).toHaveCount(0);
  await page.getByRole('checkbox', { name: '全选' }).check();
  await page.getByRole('button', { name: /^打印 \d+ 张/ }).click();
  await page.locator('.serial').first().waitFor();
  const serials = await page.locator('.serial').allInnerTexts();
  const printed = await page.locator('.sheet-paper').evaluate((sheet) => sheet.shadowRoot?.textContent ?? '');
  await pressButton(page, '关闭');
  await openTab(page, '纸质选票');
  await page.locator('.paper-row').first().waitFor();
  const stairwells = await page.locator('.paper-row').evaluateAll((rows) => rows.map((row) => row.ariaLabel ?? ''));
  await handOver(page, stairwells);
  await page.close();

  const { voters } = await election.stage.chair.ok<{ voters: number }>('GET', `${path}/voters`);
  if (voters === serials.length) return { serials, printed };
  for (let left = voters - serials.length; left > 0; left -= 500)
    await teller.ok('POST', `${path}/papers`, { body: { count: Math.min(left, 500) } });
  const { stairs } = await teller.ok<{ stairs: Schema<'SlipsOfStair'>[] }>('GET', `${path}/slips/deliveries`);
  for (const { building, stair } of stairs.slice(1)) {
    const { papers } = await teller.ok<Schema<'PapersIssued'>>('POST', `${path}/papers/issue`, {
      body: { building, stair, handed: true },
    });
    serials.push(...papers.map(({ serial }) => serial));
  }
  return { serials, printed };
}

/**
 * Every known owner votes on paper, for the first five candidates and for both texts. Publishes the
 * result, and returns the text of the ballots.
 */
async function voteOnPaper(election: Election, voting: Voting, areaWithoutBallot = 0): Promise<string> {
  const { story, stage, chair } = election;
  const { path } = stage;
  const tellers = await appointTellers(stage);
  const [one, other] = tellers;
  const { serials, printed } = await story.watch.measure('印发 paper ballots', () => handOut(election, one));
  const [inBox = '', ...early] = serials;
  await story.watch.measure('收票 envelopes', async () => {
    for (const serial of early)
      await other.ok('POST', `${path}/papers/return`, { body: { serial, envelope: 'sound' } });
  });
  const { balance } = await other.ok<Schema<'Papers'>>('GET', `${path}/papers`);
  const entitled = (await stage.chair.ok<Schema<'PollRoad'>>('GET', `${path}/road`)).voting?.entitled;
  await story.waitForNextDate(chair);
  await stage.comesTo('closed');
  await story.watch.measure('开箱 boxes', async () => {
    const first = await openTellerConsole(election, one);
    const second = await openTellerConsole(election, other);
    await emptyBox(first, second, [inBox]);
    await Promise.all([first.close(), second.close()]);
  });

  const all = { people: serials.length, area: (entitled?.area ?? 0) - areaWithoutBallot };
  const none = { people: 0, area: 0 };
  const options = [
    [all, all, all, all, all, none],
    [all, none, none],
    [all, none, none],
  ];
  const body = {
    pile: { valid: serials.length, void: 0, duplicate: 0, unused: balance.printed - serials.length },
    questions: options.map((votes) => ({ options: votes, valid: all, blank: none, invalid: none })),
  };

  await story.watch.measure('计票 count', async () => {
    for (const teller of tellers) {
      await teller.signIn();
      await teller.ok('POST', `${path}/papers/tally`, { body });
    }
    await other.ok('POST', `${path}/papers/seal`, {
      body: await one.ok<{ digest: string }>('PUT', `${path}/papers/scan`, { raw: SCAN.buffer }),
    });
    await voting.count();
  });

  await chair.reload();
  await story.watch.measure('公布结果 publish the result', () => story.takeStep(chair, '公布结果'));
  await postNotices(election);
  return printed;
}

async function file({ story, stage, chair }: Election): Promise<void> {
  await story.waitForNextDate(chair);
  await stage.comesTo('final');
  await chair.reload();
  await openTab(chair, '备案');
  await pressButton(chair, '填写会议记录');
  await chair.getByLabel('主持人').fill('王建国');
  await chair.getByLabel('记录人').fill('李秀英');
  await pressButton(chair, '保存');
  await chair.getByText('会议记录已保存').waitFor();
  for (const name of await chair.locator('.checklist strong').allInnerTexts()) await uploadScan(chair, name);
  await chair.getByText('材料齐了').waitFor();
}

test.use({ serveOptions: SPRING });

test('accepting every default gives no warnings and a complete filing', async ({ browser, program }) => {
  const group = await formGroup(browser, program, BOARDS);
  const { story, chair } = group;
  await importRoll(group, ROLL);
  const election = await draftPoll(group);
  await story.watch.measure('产权人部分相同 overlaps', () => settleOverlaps(chair));
  await publishRoll(election);
  await nominate(election, NOMINEES);
  await story.waitForNextDate(chair);
  await announce(election);
  await seePublicPage(chair);
  const voting = await openVoting(election);
  // Three flats have no known owner, and one awaits its late owner's heirs. None of them gets a ballot.
  await voteOnPaper(election, voting, 20_855 + 6_212);
  await story.watch.measure('备案 filing', () => file(election));

  expect(story.warnings).toEqual({
    公布业主名册: [],
    开始审查报名: [],
    公布候选人: [],
    发布会议公告: [],
    公布结果: [],
  });
  const { stage } = election;
  await stage.chair.signIn();
  // Periods that overlap, and notices or deliveries that were missed, would be among the warnings.
  const { gaps, warnings, checklist } = await stage.chair.ok<Schema<'Filing'>>('GET', `${stage.path}/filing`);
  expect([gaps, checklist.filter(({ missing }) => missing)]).toEqual([[], []]);
  // Nothing was delivered to the four flats without a ballot.
  expect(warnings.map(({ zh }) => zh)).toEqual(['4 户没有送达记录，也没有参加表决']);
  await story.finish();
});

test('the ballot, notices and result distinguish namesakes in one tower (PostgreSQL)', async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram({ engine: 'PostgreSQL' });
  const group = await formGroup(browser, program, ['小区东门']);
  const { story, chair } = group;
  await importRoll(group, { name: '名册.csv', mimeType: 'text/csv', buffer: Buffer.from(TOWER_ROLL.join('\n')) });
  const election = await draftPoll(group);
  const { stage } = election;
  await publishRoll(election);
  await nominate(election, TOWER);
  await announce(election, '按房号先后');
  await seePublicPage(chair);
  expect(story.warnings['公布候选人']).toEqual([]);
  const poster = await program.ok<string>('GET', `/api/v1/public/notices/${story.notices['candidates']?.digest}/print`);
  expect([poster.match(/<img/g)?.length, poster.match(/在小区住了二十年/g)?.length], 'photos and résumés').toEqual([
    NOMINATIONS_BY_FORM,
    NOMINATIONS_BY_FORM,
  ]);
  const voting = await openVoting(election);

  await stage.chair.signIn();
  const { slips } = await stage.chair.ok<{ slips: { link: string }[] }>('POST', `${stage.path}/slips/print`, {
    body: {},
  });
  const owner = await openSlip(browser, slips[0]?.link ?? '');
  await main(owner.page).click();
  await owner.page.locator('#typed').fill(await program.code('13900000000'));
  await main(owner.page).click();
  await owner.page.locator('button.person').first().waitFor();
  const onPhone = await owner.page.locator('main').innerText();
  await owner.context.close();

  const onPaper = await voteOnPaper(election, voting);
  await openTab(chair, '结果');
  await chair.getByRole('heading', { name: '表决有效：5 人当选' }).waitFor();
  const ranking = await chair.locator('.ranking').innerText();
  const notices = Object.fromEntries(
    ['candidates', 'meeting', 'result'].map((kind) => [kind, story.notices[kind]?.text]),
  );
  for (const [where, text] of Object.entries({ onPhone, onPaper, ranking, ...notices })) {
    for (const room of ['101', '102']) expect(text, where).toContain(`王伟（${room}室）`);
  }
  await story.finish();
});
