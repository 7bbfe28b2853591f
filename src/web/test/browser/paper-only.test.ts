/** An election on a laptop that has neither SMS nor a public address, and that sleeps while voting is open. */
import type { Browser, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { clock, toLocal } from '../../src/desk/local-time.ts';
import { goTo, openTab } from './desk.ts';
import { fileResult, setUpCommunity } from './first-election.ts';
import { expect, SPRING, test } from './fixtures.ts';
import { acceptForms } from './forms.ts';
import { countPapers, emptyBox, enter, handOver, printPapers, type Paper } from './paper-count.ts';
import type { Program } from './program.ts';
import { shoot } from './site.ts';
import { FORM, OWNERS, type Stage } from './stage.ts';
import { findLink, pressButton, Story } from './story.ts';
import { joinTeam, nameTeam, openTask } from './team.ts';
import { expectVerified } from './verifiers.ts';

const ROLL = [
  '楼栋,单元,房号,专有面积,权利人姓名',
  ...OWNERS.map(([room, name], at) => `3,2,${room},8${at}.56,${name}`),
];
const CANDIDATES = OWNERS.slice(0, 5);
const VOTER_COUNT = 6;

const MAX_PUBLISHING_CHARACTERS = 500;
const MAX_FIXED_ACTIONS = 150;
/** One scan and two typed lines for each ballot, one building's print job and one stairwell's photo. */
const GROWING_ACTIONS = 3 * VOTER_COUNT + 2;

/** Matches mentions of features that a paper-only election does not offer. */
const FALSE_OFFER = /(?<!没有)钥匙|短信|验证码|通知单|手机票|自己的手机|网上|扫码[看查报提打]|扫下方|127\.0\.0\.1/;
/** The model rules of procedure also govern later polls, which may use slips. */
const MODEL_ARTICLE = /^第十条/;

interface Election {
  readonly story: Story;
  readonly stage: Stage;
  readonly chair: Page;
  readonly first: Page;
  readonly second: Page;
}

/** Every line that was on a screen or printout when somebody clicked or printed. */
const seenLines = new Set<string>();

async function recordLines(page: Page): Promise<void> {
  await page.exposeFunction('recordText', (text: string) => {
    for (const line of text.split(/[\n。]/)) seenLines.add(line);
  });

  const script = `for (const event of ['click', 'afterprint']) addEventListener(event, () => {
    const sheets = document.querySelector('.sheet-paper')?.shadowRoot?.querySelectorAll('section') ?? [];
    for (const element of [document.body, ...sheets]) recordText(element.innerText);
  }, true)`;
  await page.addInitScript(script);
  await page.evaluate(script);
}

const postNotices = ({ story, stage, chair }: Election): Promise<void> =>
  story.postDueNotices(stage, chair, chair, ['3栋公告栏']);

async function importRoll(chair: Page): Promise<void> {
  await findLink(chair, 'roll/import').click();
  const file = { name: '名册.csv', mimeType: 'text/csv', buffer: Buffer.from(ROLL.join('\n')) };
  await chair.getByLabel('选择名册文件').setInputFiles(file);
  await chair.getByText('都核对好了').waitFor();

  await pressButton(chair, '采用这份名册');
  await chair.getByText(/业主名册第 1 版/).waitFor();
}

async function setUp(story: Story, city?: string): Promise<Election> {
  seenLines.clear();
  const chair = await setUpCommunity(story, '林红', city);
  await recordLines(chair);

  await importRoll(chair);
  await chair.getByLabel('电话').fill('0431-88880000');
  await chair.getByLabel(/^在哪里/).fill('社区服务站');
  await pressButton(chair, '就用这份，新建');
  await chair.getByText('本系统只有这台电脑能打开').waitFor();
  const stage = await story.findStage(chair, []);

  const accept = async (invitation: string, login: string): Promise<Page> => {
    const page = await story.openInvitation(invitation, login);
    await recordLines(page);
    await joinTeam(page, login);
    return page;
  };
  const [firstLink = '', secondLink = ''] = await nameTeam(chair, ['刘敏', '陈志远']);
  return { story, stage, chair, first: await accept(firstLink, 'liumin'), second: await accept(secondLink, 'chenzy') };
}

/** The chair comes back on the morning on which the plan reaches this state. */
async function waitForPlanned({ story, stage, chair }: Election, state: string): Promise<void> {
  const { plan } = await stage.chair.ok<Schema<'PollRoad'>>('GET', `${stage.path}/road`);
  await story.skipTo(`${plan.find((planned) => planned.state === state)?.from}T09:00:00+08:00`);
  await story.reopenConsole(chair);
  await stage.chair.signIn();
}

async function publishCandidates(election: Election): Promise<void> {
  const { story, stage, chair, first, second } = election;
  await waitForPlanned(election, 'candidates_published');
  await chair.getByText('同事现在可以审查报名了').waitFor();

  for (const [room, name] of CANDIDATES) {
    const body = { origin: { type: 'self_nominated' }, unit: { building: '3', stair: '2', room }, name, form: FORM };
    await stage.chair.ok('POST', `${stage.path}/nominations`, { body });
  }
  for (const reviewer of [first, second]) {
    await story.reopenConsole(reviewer);
    await findLink(reviewer, 'candidates').click();
    await acceptForms(reviewer, CANDIDATES.length);
  }

  await openTask(chair, 'candidates/publish');
  await story.confirmStep(chair, '公布候选人', /^公布这/);
  await postNotices(election);
}

async function receiveAfterSleep({ story, second }: Election, serial: string): Promise<void> {
  await story.reopenConsole(second);
  await openTab(second, '收票台');

  await story.program.sleep(90 * 60, async () => {
    await enter(second, [serial]);
    await pressButton(second, '时间没错，继续');
    await second.locator('.verdict.good', { hasText: serial }).first().waitFor();
  });
}

async function issuePapers({ story, first }: Election): Promise<Paper[]> {
  await story.reopenConsole(first);
  const papers = await printPapers(first);
  await handOver(first, ['3栋2单元']);
  await first.getByText('提前交回的').waitFor();
  return papers;
}

/** Tellers have no screen for ID checks here, so My Home must not ask the owner to get one. */
async function expectNoCheckOffered(browser: Browser, program: Program, { stage }: Election): Promise<void> {
  const page = await browser.newPage({ locale: 'zh-CN' });
  await page.goto(`${program.url}/e/${stage.community}#/me`);
  await page.getByText('找工作人员或居委会当面办').waitFor();
  expect(await page.innerText('main')).not.toContain('核验');
  await page.close();
}

/** Every home gets a ballot, and the first six return theirs. */
async function vote(election: Election): Promise<Paper[]> {
  const { story, stage, first, second } = election;
  const papers = await issuePapers(election);
  const serials = papers.map(({ serial }) => serial);

  const { meeting } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  await story.skipTo(meeting?.opens ?? '');
  await stage.comesTo('open');

  await receiveAfterSleep(election, serials[0] ?? '');

  await story.skipTo(meeting?.closes ?? '');
  await stage.comesTo('closed');
  for (const teller of [first, second]) await story.reopenConsole(teller);
  await emptyBox(first, second, serials.slice(1, VOTER_COUNT));
  return papers.slice(0, VOTER_COUNT);
}

function expectBriefAndClean(dialog: string): void {
  expect(dialog).toContain('表决有效：5 人当选，2 项通过');
  for (const [, name] of CANDIDATES) expect(dialog).toContain(name);
  expect(dialog).not.toMatch(/需要说明的情况|以下情况/);
  expect(dialog.match(/\p{Script=Han}/gu)?.length).toBeLessThanOrEqual(MAX_PUBLISHING_CHARACTERS);
}

async function expectNoticesWithoutLinks({ story }: Election): Promise<void> {
  const print = (kind: string): Promise<string> =>
    story.program.ok<string>('GET', `/api/v1/public/notices/${story.notices[kind]?.digest}/print`);

  for (const kind of Object.keys(story.notices)) expect(await print(kind), kind).not.toContain('class="scan"');
  expect(story.notices['meeting']?.text).toContain('本次用纸质选票投票');

  const [, list = ''] = (await print('result')).split('<h1>参加名单</h1>');
  expect(OWNERS.filter(([, name]) => list.includes(`>${name.charAt(0)}`))).toEqual(OWNERS.slice(0, VOTER_COUNT));
}

test('a paper-only election needs no key, SMS or links, and its record verifies', { tag: '@core' }, async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram({ options: [...SPRING, '--test-without', 'sms,public-url'] });
  expect((await program.ask('GET', '/api/test-outbox')).status).toBe(404);

  const story = new Story(browser, program);
  const election = await setUp(story);
  const { stage, chair, first, second } = election;
  expect(await story.takeStep(chair, '公布业主名册')).toContain('这次只用纸质选票');
  await postNotices(election);
  await publishCandidates(election);

  await waitForPlanned(election, 'announced');
  await story.takeStep(chair, '发布会议公告');
  await postNotices(election);
  await expectNoCheckOffered(browser, program, election);

  await countPapers(first, second, await vote(election), ['12345', '1', '1']);
  await stage.comesTo('counted');
  await story.reopenConsole(chair);
  expectBriefAndClean(await story.takeStep(chair, '公布结果'));
  await postNotices(election);

  const record = await stage.downloadFullRecord();
  expect(expectVerified(record)).toMatchObject({ verdict: 'valid', log: { ballots: 0, papers: VOTER_COUNT } });
  await expectNoticesWithoutLinks(election);

  const linesBeforeFiling = [...seenLines];
  await story.watch.measure('filing', () => fileResult(story, stage, chair));
  const fixedActions = story.watch.actions - GROWING_ACTIONS;
  console.log(`${fixedActions} fixed actions`);
  await story.finish();

  expect(linesBeforeFiling).toContain('参加名单');
  expect(linesBeforeFiling.filter((line) => FALSE_OFFER.test(line) && !MODEL_ARTICLE.test(line))).toEqual([]);
  expect(fixedActions).toBeLessThanOrEqual(MAX_FIXED_ACTIONS);
});

/** Matches whatever is wrong for signed ballots. */
const SECRET_BALLOT_WORDS = /信封|剪下|[不要]拆|保密|(?<!改为)不记名|无记名|推算出|打乱/;

async function readOwnersPages({ story, stage }: Election, browser: Browser): Promise<string> {
  const page = await browser.newPage({ locale: 'zh-CN' });
  await page.goto(`${story.program.url}/p/${stage.poll}`);
  await page.getByText('这次只用记名的纸质选票').waitFor();
  const home = await page.innerText('main');

  await page.goto(`${story.program.url}/e/${stage.community}#/paper/${stage.poll}`);
  await page.getByText('计票人会看到您的选择').waitFor();
  const request = await page.innerText('main');

  await page.close();
  return `${home}\n${request}`;
}

test('the defaults in Changchun lead to signed ballots and a tally sheet for five tellers or more', async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram({ options: [...SPRING, '--test-without', 'sms,public-url'] });
  const story = new Story(browser, program);
  const election = await setUp(story, '长春市朝阳区');
  const { stage, chair, first, second } = election;
  await story.reopenConsole(chair, `${program.url}/desk#/c/${stage.community}/p/${stage.poll}/team`);
  await chair.getByText('纸质选票要有 5 至 11 位计票人').waitFor();
  await shoot(chair, 'teller-quota');
  await goTo(chair, '今天');

  expect(await story.takeStep(chair, '公布业主名册')).toContain('记名投票');
  await postNotices(election);
  await publishCandidates(election);
  await waitForPlanned(election, 'announced');
  await story.takeStep(chair, '发布会议公告');
  await postNotices(election);
  expect(story.notices['meeting']?.text).toContain('计票人会看到您的选择');
  expect(await readOwnersPages(election, browser)).not.toMatch(SECRET_BALLOT_WORDS);

  await countPapers(first, second, await vote(election), ['12345', '1', '1']);
  await pressButton(first, '打印计票单');
  await expect(first.locator('.sheet-paper .sign p')).toHaveCount(11);
  await shoot(first, 'tally-sheet-for-eleven');

  await stage.comesTo('counted');
  await story.reopenConsole(chair);
  expectBriefAndClean(await story.takeStep(chair, '公布结果'));
  await postNotices(election);

  // A named vote publishes its exact areas, and the page checks them against the signed copy.
  const result = await browser.newPage({ locale: 'zh-CN' });
  await result.goto(`${program.url}${stage.page}#/result`);
  await result.getByText('签名已核对').waitFor();
  await expect(result.locator('.ranking > li').first()).toContainText(/\d\.\d\d ㎡/);
  await expect(result.getByText('不公布各选项的精确面积')).toHaveCount(0);

  const record = await program.bytes(`/api/v1/public/polls/${stage.poll}/record`);
  expect(expectVerified(record)).toMatchObject({ verdict: 'valid', log: { ballots: 0, papers: VOTER_COUNT } });

  await fileResult(story, stage, chair);
  await story.finish();

  const lines = [...seenLines];
  expect(lines.some((line) => line.endsWith('记名表决票'))).toBe(true);
  expect(lines.filter((line) => SECRET_BALLOT_WORDS.test(line))).toEqual([]);
});

/** The tellers exclude a box that was sealed three minutes late, scan its envelope, and only then vouch for it. */
async function confirmLateBox({ story, first, second }: Election, closesAt: number, serial: string): Promise<void> {
  for (const teller of [first, second]) {
    await story.reopenConsole(teller);
    await findLink(teller, 'envelopes').click();
  }

  const { day, minutes } = toLocal(new Date(closesAt + 180_000).toISOString());
  await first.getByLabel('里面有几个信封').fill('1');
  await first.getByLabel(/封箱时间 日期/).fill(day);
  await first.getByLabel(/封箱时间 时刻/).fill(clock(minutes));
  await first.getByLabel(/^有，或者说不准/).check();
  await pressButton(first, '填好了，请另一位确认');
  await pressButton(second, '我是另一位，确认无误');
  await second.getByText('还差 1 个').waitFor();
  await second.getByLabel('从哪个票箱取出的').selectOption('社区服务站');
  await enter(second, [serial]);
  await expect(second.locator('.verdict.bad')).toBeVisible();

  await first.getByText('都扫完了').first().waitFor();
  await pressButton(first, '填错了，或有扫不上的');
  await first.getByLabel('为什么要改').fill('问过看箱的人');
  await first.getByLabel(/^没有，我能确认/).check();
  await shoot(first, 'late-seal');
  await pressButton(first, '填好了，请另一位确认');

  await second.getByText('截止以后没有人再投票').waitFor();
  await pressButton(second, '我是另一位，确认无误');
}

test('an envelope counts although voting never opened and its box was sealed late', async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram({ options: [...SPRING, '--test-without', 'sms,public-url'] });
  const story = new Story(browser, program);
  const election = await setUp(story);
  const { stage, chair, second } = election;
  await story.takeStep(chair, '公布业主名册');
  await postNotices(election);
  await publishCandidates(election);

  // Nobody uploads a photo of the meeting notice.
  story.readsPreviews = false;
  await waitForPlanned(election, 'announced');
  await story.takeStep(chair, '发布会议公告');
  const [paper] = await issuePapers(election);
  const { meeting } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  const closesAt = Date.parse(meeting?.closes ?? '');
  await story.skipTo(new Date(closesAt + 3_600_000).toISOString());

  // The chair could have looked into the box by now.
  await stage.chair.signIn();
  const strike = { body: { name: CANDIDATES[0]?.[1] ?? '', cause: 'withdrew' } };
  await expect(stage.chair.ok('POST', `${stage.path}/candidates/0/strike`, strike)).rejects.toThrow('counted_already');

  await story.reopenConsole(chair);
  await chair.getByText('票箱里的票仍然可以计').waitFor();
  await shoot(chair, 'missed-start');
  await pressButton(chair, '确认投过票，准备计票');
  await chair.getByRole('dialog').getByRole('textbox').fill('贴了公告，忘了拍照');
  await shoot(chair, 'missed-start-dialog');
  await story.confirmStep(chair, '确认投过票，准备计票');

  await confirmLateBox(election, closesAt, paper?.serial ?? '');
  await second.getByText('扫过的信封里有 1 个有效').waitFor();
  await second.getByRole('button', { name: '登记开箱' }).waitFor();
  await story.finish();
});
