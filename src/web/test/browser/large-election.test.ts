/**
 * A first election with 780 flats, default settings and no SMS, in which most owners vote by phone. The chair also
 * creates the first account and the community, and everything that she does is counted in her browser.
 *
 * Owners use the API. Staff record a sample of the slips and approve a sample of the photos in the browser, which gives
 * the cost of the rest. All other work of the staff and trustees happens in a browser.
 */
import { writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import type * as BallotModule from '../../src/ballot-module/public.d.ts';
import type { Schema } from '../../src/base/query.ts';
import { readCertificate, unzip } from './bundle.ts';
import { describeCommunity, fileResult } from './first-election.ts';
import { expect, SPRING, test } from './fixtures.ts';
import { invite } from './guest.ts';
import { CASE_COUNT, makeFlats, saveRoll, type Flat } from './large-roll.ts';
import { enter, handOver, printPapers, type Paper } from './paper-count.ts';
import {
  announce,
  countBox,
  createPoll,
  holdVote,
  publishCandidates,
  publishResult,
  publishRoll,
  STAFF,
  startReviews,
  type Election,
} from './phone-election.ts';
import type { Person } from './program.ts';
import { FORM } from './stage.ts';
import { pressButton, printSheet, SCAN, Story } from './story.ts';
import { decrypt, joinTeam, makeKeys, openTask, readLink, type KeyHolder } from './team.ts';
import { expectVerified } from './verifiers.ts';

/** 240 is enough while you work on this test. */
const FLAT_COUNT = 780;
const MAX_CHAIR_ACTIONS = 125;
const MAX_ACTIONS_PER_BALLOT = 3;
const SAMPLE_SIZE = 24;
const TURNOUT = 0.72;

const FLATS = makeFlats(FLAT_COUNT);
const BUILDINGS = [...new Set(FLATS.map(({ building }) => building))];
const VOTER_COUNT = FLAT_COUNT - CASE_COUNT;
const SEATS = 7;
const CANDIDATES = FLATS.filter((_, index) => index % (FLAT_COUNT / CASE_COUNT) === 8).slice(0, SEATS + 2);
const TRUSTEES = ['街道赵书记', '孙律师', '业主周师傅'];
const CANVASSERS = ['孙红', '周平', '吴芳', '郑伟'];
const PAPER_STAIRWELLS = ['1栋1单元', '1栋2单元', '1栋3单元', '1栋4单元'];

/** A known owner, with the slip for her main flat. */
interface Voter {
  readonly flat: Flat;
  readonly serial: string;
  readonly link: string;
}

interface RegisteredVoter extends Voter {
  readonly key: string;
}

const spellFlat = ({ building, stair, room }: Flat): string => `${building}栋${stair}单元${room}`;
const votesOnPaper = ({ flat }: Voter): boolean => PAPER_STAIRWELLS.some((stair) => spellFlat(flat).startsWith(stair));

/** The unit, and the name of its first owner. */
function identify({ building, stair, room, name }: Flat): { unit: Record<string, string>; name: string } {
  return { unit: { building, stair, room }, name: name.replace(/、.*/, '') };
}

async function countActions({ story }: Election, act: () => Promise<unknown>): Promise<number> {
  const before = story.watch.actions;
  await act();
  return story.watch.actions - before;
}

/** Keeps the test and the server busy at the same time. */
async function forEachAtOnce<T>(items: readonly T[], act: (item: T) => Promise<unknown>): Promise<void> {
  for (let start = 0; start < items.length; start += 4) await Promise.all(items.slice(start, start + 4).map(act));
}

async function createCommunity(story: Story): Promise<Page> {
  const chair = await story.acceptInvitation(story.program.operatorLink(), STAFF.chair, 'linhong');
  await describeCommunity(chair);
  await chair.getByLabel('我就是组长').check();
  await pressButton(chair, '新建');
  return chair;
}

async function importRoll(chair: Page): Promise<void> {
  const file = { name: '业主清册.csv', mimeType: 'text/csv', buffer: saveRoll(FLATS) };
  await chair.getByLabel('选择名册文件').setInputFiles(file);

  const question = chair.locator('.import-question[aria-busy=false]');
  await question.getByRole('button', { name: '和备注相符' }).click();
  await question.getByLabel('专有面积（㎡）').fill(FLATS[FLAT_COUNT - 1]?.area ?? '');
  await question.getByRole('button', { name: /^记下/ }).click();
  await question.getByRole('button', { name: /^业主暂时不详/ }).click();
  await pressButton(chair, '采用这份名册');
}

async function checkNamesakes(chair: Page): Promise<void> {
  await chair.getByRole('button', { name: `姓名、电话都相同的 ${CASE_COUNT} 组` }).click();
  await chair.getByText('核对结果已经保存').waitFor();
  await chair.getByRole('button', { name: `没有相同电话的 ${CASE_COUNT} 组` }).click();
  await pressButton(chair, '保存核对结果');
  await chair.getByRole('link', { name: /^下一步/ }).click();
}

async function setUpPoll(story: Story, chair: Page): Promise<Election> {
  await chair.getByLabel('应选几位委员').selectOption(String(SEATS));
  return createPoll(story, chair, BUILDINGS, TRUSTEES);
}

/** Shares out the buildings. The canvassers are elsewhere, so the chair copies each link. */
async function addCanvassers({ story, chair }: Election): Promise<void> {
  await openTask(chair, 'staff');
  for (const [index, name] of CANVASSERS.entries()) {
    const share = BUILDINGS.filter((_, position) => position % CANVASSERS.length === index);
    await chair.getByLabel(`第 ${index + 1} 位三长的姓名`).fill(name);
    await chair.getByLabel('负责哪几栋？').nth(index).fill(share.join('、'));
  }
  await pressButton(chair, '生成邀请链接');

  const links: string[] = [];
  await expect(chair.locator('.canvasser-links svg.code')).toHaveCount(CANVASSERS.length);
  for (const card of await chair.locator('.canvasser-links > li').all()) {
    await card.getByRole('button', { name: '复制邀请' }).click();
    links.push(await readLink(card));
  }
  for (const [index, link] of links.entries()) {
    const login = `sanzhang${index}`;
    const phone = await story.openInvitation(link, login);
    await joinTeam(phone, login);
    await phone.goto('about:blank');
  }
}

async function chooseCandidates(election: Election): Promise<void> {
  const { program, poll } = election.stage;
  for (const flat of CANDIDATES) {
    const body = { ...identify(flat), form: FORM };
    await program.ok('POST', `/api/v1/public/polls/${poll}/nominations/forms`, { body });
  }

  await startReviews(election);
  await publishCandidates(election, CANDIDATES.length);
}

async function shareKeys({ story, chair }: Election, folder: string): Promise<KeyHolder[]> {
  await openTask(chair, 'opening');
  const trustees = [];
  for (const name of TRUSTEES) {
    const link = await invite(chair, name);
    trustees.push({ name, link, page: await story.openInvitation(link, '') });
  }

  for (const { page } of trustees) await page.goto('about:blank');
  return makeKeys(trustees, folder);
}

async function printSlips({ stage, chair }: Election): Promise<Voter[]> {
  await openTask(chair, 'homes?mark=undelivered');
  await chair.getByRole('button', { name: '打印通知单' }).click();
  await chair.getByRole('button', { name: /^打印 \d+ 户/ }).click();
  await expect(chair.locator('.printout article')).toHaveCount(VOTER_COUNT, { timeout: 120_000 });
  await printSheet(chair);

  // This stands in for the owners, who read the same serials and links from the paper.
  const { slips } = await stage.chair.ok<Schema<'SlipsShown'>>('POST', `${stage.path}/slips/print`, { body: {} });
  return slips.flatMap(({ serial, link = '', room }) => {
    const flat = FLATS.find((one) => `${one.building}-${one.stair}-${one.room}` === room);
    return flat?.name ? { flat, serial, link } : [];
  });
}

/**
 * The chair scans the signed stubs that the canvassers bring back, because her colleagues may not approve an owner whose
 * slip they delivered. Returns the number of actions for the sample.
 */
async function recordSlips(election: Election, voters: readonly Voter[]): Promise<number> {
  const { stage, chair } = election;
  const serials = voters.map(({ serial }) => serial);
  await pressButton(chair, '更多');
  await pressButton(chair, '按存根登记送达');
  await chair.getByLabel('通知单编号').click();

  const actions = await countActions(election, async () => {
    await enter(chair, serials.slice(0, SAMPLE_SIZE));
    await chair.getByRole('link', { name: `还没送到 ${VOTER_COUNT - SAMPLE_SIZE}`, exact: true }).waitFor();
  });

  await forEachAtOnce(serials.slice(SAMPLE_SIZE), (serial) =>
    stage.chair.ok('POST', `${stage.path}/slips/deliveries`, { body: { serial, how: 'in_person' } }),
  );
  return actions;
}

async function register({ stage }: Election, voters: readonly Voter[]): Promise<RegisteredVoter[]> {
  const registered: RegisteredVoter[] = [];
  for (const voter of voters) {
    const claims = `/api/v1/public/communities/${stage.community}/claims`;
    const body = { ...identify(voter.flat), way: 'photo' };
    const { number, key = '' } = await stage.program.ok<Schema<'ClaimMade'>>('POST', claims, { body });
    await stage.program.ok('PUT', `/api/v1/public/claims/${number.replace('-', '')}/photo?consent=true`, {
      raw: SCAN.buffer,
      headers: { 'Yepiao-Secret': key },
    });
    registered.push({ ...voter, key });
  }
  return registered;
}

/** Returns the number of actions for the sample. */
async function approvePhotos(election: Election, voters: readonly Voter[]): Promise<number> {
  const { stage, second } = election;
  await openTask(second, 'claims');
  const actions = await countActions(election, async () => {
    for (const { flat } of voters.slice(0, SAMPLE_SIZE)) {
      await second.getByRole('heading', { name: identify(flat).name }).waitFor();
      await second.getByRole('button', { name: '通过，看下一份' }).click();
    }
    await second.getByRole('heading', { name: identify((voters[SAMPLE_SIZE] as Voter).flat).name }).waitFor();
  });

  const member = stage.members[1] as Person;
  await member.signIn();
  const claims = `/api/v1/communities/${stage.community}/claims`;
  for (let left = voters.length - SAMPLE_SIZE; left > 0;) {
    const { items } = await member.ok<{ items: { id: string }[] }>('GET', `${claims}?state=open&limit=200`);
    expect(items.length).toBe(Math.min(left, 200));
    await forEachAtOnce(items, ({ id }) =>
      member.change('POST', `${claims}/${id}/confirm`, {}, `${claims}/${id}/look`, 'POST'),
    );
    left -= items.length;
  }
  return actions;
}

async function handOutPapers({ first }: Election, voters: readonly Voter[]): Promise<Paper[]> {
  const printed = await printPapers(first, PAPER_STAIRWELLS);
  await handOver(first, PAPER_STAIRWELLS);
  return printed.filter(({ label }) => voters.some(({ flat }) => label.includes(spellFlat(flat))));
}

/** Everybody chooses the first candidates on the ballot and approves both sets of rules. */
async function voteByPhone({ story, stage, chair }: Election, voters: readonly RegisteredVoter[]): Promise<void> {
  const file = test.info().outputPath('ballot.mjs');
  await writeFile(file, await stage.program.bytes('/api/ballot.mjs'));
  const { openBallot } = (await import(pathToFileURL(file).href)) as typeof BallotModule;

  const committee = Array.from({ length: SEATS }, (_, index) => index);
  await forEachAtOnce(voters, async ({ link, key }) => (await openBallot(link, { key })).cast([committee, [0], [0]]));

  await story.reopenConsole(chair);
  await chair.locator('.next-step').waitFor();
}

async function callTrustees({ story, stage, chair }: Election, holders: readonly KeyHolder[]): Promise<void> {
  const readCount = () => stage.program.ok<Schema<'CountShown'>>('GET', `/api/v1/public/polls/${stage.poll}/count`);
  await expect.poll(readCount, { timeout: 300_000 }).toMatchObject({ stage: 'signing' });

  await story.reopenConsole(chair);
  await chair.locator('.next-step .button.main').click();
  for (const { name } of holders)
    await chair.locator('.trustees > li', { hasText: name }).first().getByRole('button').click();
  await decrypt(holders);
}

async function expectValidResult({ stage }: Election, electronic: number, paper: number): Promise<void> {
  const record = await stage.downloadFullRecord();
  expectVerified(record);
  const { participation, items } = readCertificate(unzip(Buffer.from(record)));
  expect(participation).toMatchObject({
    entitled: { people: VOTER_COUNT },
    electronic: { people: electronic },
    paper: { people: paper },
  });
  expect(items[0]).toHaveProperty('elected.length', SEATS);

  const { overrides } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  expect(overrides).toEqual([]);
}

test.use({ serveOptions: [...SPRING, '--test-without', 'sms'] });

test('780 flats elect a committee with 125 fixed actions by the chair, and three by staff for each ballot', async ({
  browser,
  program,
}) => {
  const story = new Story(browser, program);
  const { watch } = story;
  const measure = <T>(name: string, act: () => Promise<T>): Promise<T> =>
    test.step(name, () => watch.measure(name, act));

  const chair = await measure('account and community', () => createCommunity(story));
  await measure('import', () => importRoll(chair));
  await measure('namesakes', () => checkNamesakes(chair));
  const election = await measure('poll and team', () => setUpPoll(story, chair));
  await measure('publishing the roll', () => publishRoll(election));
  await measure('canvassers', () => addCanvassers(election));
  await measure('candidates', () => chooseCandidates(election));
  await measure('announcement', () => announce(election));
  const holders = await measure('keys', () => shareKeys(election, test.info().outputPath()));
  const voters = await measure('printing slips', () => printSlips(election));
  expect(voters).toHaveLength(VOTER_COUNT - CASE_COUNT);

  const paperVoters = voters.filter(votesOnPaper);
  const phoneCount = Math.ceil(TURNOUT * VOTER_COUNT) - paperVoters.length;
  const phoneVoters = voters.filter((voter) => !votesOnPaper(voter)).slice(0, phoneCount);
  const slipActions = await measure('recording slips', () => recordSlips(election, voters));
  const registered = await measure('registrations', () => register(election, phoneVoters));
  const photoActions = await measure('approvals', () => approvePhotos(election, registered));

  let papers: Paper[] = [];
  const issueActions = await countActions(election, async () => {
    papers = await measure('paper ballots', () => handOutPapers(election, paperVoters));
  });
  await measure('voting', () => holdVote(election, () => voteByPhone(election, registered)));
  for (const teller of [election.first, election.second]) await story.reopenConsole(teller);
  const countingActions = await countActions(election, () =>
    measure('paper count', () => countBox(election, papers, '1234567')),
  );

  await measure('decryption', () => callTrustees(election, holders.slice(1)));
  await measure('result', () => publishResult(election));
  await measure('verification', () => expectValidResult(election, phoneCount, paperVoters.length));
  await measure('filing', () => fileResult(story, election.stage, chair));

  // Scanning stubs is the only work of the chair that grows with the community.
  const chairActions = watch.countActionsOf(chair) - slipActions;
  const sampledActions = (slipActions * voters.length + photoActions * phoneCount) / SAMPLE_SIZE;
  const perBallot = (sampledActions + issueActions + countingActions) / (phoneCount + papers.length);
  console.log(
    `${watch.describeShareOf(chair)}\n${chairActions} fixed actions by the chair, ${perBallot.toFixed(2)} for each ballot`,
  );
  await story.finish();
  expect(chairActions).toBeLessThanOrEqual(MAX_CHAIR_ACTIONS);
  expect(perBallot).toBeLessThanOrEqual(MAX_ACTIONS_PER_BALLOT);
  // Much lower figures mean that the counter is broken.
  expect(chairActions).toBeGreaterThan(MAX_CHAIR_ACTIONS / 2);
  expect(perBallot).toBeGreaterThan(2);
});
