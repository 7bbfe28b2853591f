/**
 * Three people hold a first election without SMS or ID numbers. Everything that they and the owners do happens in a
 * browser, and the staff's actions are counted, including each sign-in.
 */
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { DAY } from '../../src/desk/local-time.ts';
import { readCertificate, unzip } from './bundle.ts';
import { readCodes } from './copier.ts';
import { fileResult, setUpCommunity } from './first-election.ts';
import { expect, SPRING, test } from './fixtures.ts';
import { pressMain, sendForm, waitForStep } from './forms.ts';
import { fillFlat } from './identity.ts';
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
  type Election as TeamElection,
} from './phone-election.ts';
import { findLink, pressButton, printSheet, SCAN, Story } from './story.ts';
import { decrypt, makeKeys, openTask, type KeyHolder } from './team.ts';
import { expectVerified } from './verifiers.ts';
import { main, seeTitle } from './voter.ts';

const MAX_FIXED_ACTIONS = 160;
const MAX_DAYS = 45;

const ROLL = fileURLToPath(new URL('../../../../tests/data/rolls/without-ids.xlsx', import.meta.url));

interface Owner {
  readonly flat: string;
  readonly name: string;
}
/** The roll lists this flat without an owner. */
const NEWCOMER: Owner = { flat: '1-2-102', name: '黄文华' };
const CANDIDATES: readonly Owner[] = [
  { flat: '1-1-101', name: '王建国' },
  { flat: '1-1-102', name: '李秀英' },
  { flat: '1-2-101', name: '赵德华' },
  { flat: '2-1-101', name: '马春花' },
  NEWCOMER,
];
const PHONE_VOTERS: readonly Owner[] = [
  ...CANDIDATES,
  { flat: '1-2-201', name: '周海燕' },
  { flat: '1-2-202', name: '吴国庆' },
  { flat: '1-2-302', name: '孙立军' },
  { flat: '2-1-202', name: '郭丽萍' },
  { flat: '2-2-102', name: '罗小红' },
];
const PAPER_FLATS = ['1-1-202', '1-1-302', '2-1-102', '2-1-302', '2-2-301', '2-2-302'];
const PAPER_STAIRWELLS = ['1栋1单元', '2栋1单元', '2栋2单元'];
const UNKNOWN_FLATS = ['2-1-201', '2-2-202'];
const SLIP_COUNT = 21;

/** One scan and two typed lines for each ballot, two clicks to print them and a photo for each stairwell. */
const PAPER_ACTIONS = 3 * PAPER_FLATS.length + 2 + PAPER_STAIRWELLS.length;
/** The actions that grow with the community. Anything else counts as fixed. */
const GROWING_ACTIONS = PAPER_ACTIONS + SLIP_COUNT + PHONE_VOTERS.length;

function toUnit(flat: string): { building: string; stair: string; room: string } {
  const [building = '', stair = '', room = ''] = flat.split('-');
  return { building, stair, room };
}
const spellFlat = (flat: string): string => flat.replace('-', '栋').replace('-', '单元');

interface Election extends TeamElection {
  /** The owners' phones, by flat. */
  readonly phones: Map<string, Page>;
}

async function openOnPhone({ story, phones }: Election, flat: string, address: string): Promise<Page> {
  const phone =
    phones.get(flat) ?? (await story.browser.newPage({ viewport: { width: 390, height: 844 }, locale: 'zh-CN' }));
  phones.set(flat, phone);
  await phone.goto('about:blank');
  await phone.goto(new URL(address, story.program.url).href);
  return phone;
}

async function importRoll(chair: Page): Promise<void> {
  await findLink(chair, 'roll/import').click();
  await chair.getByLabel('选择名册文件').setInputFiles(ROLL);

  const question = chair.locator('.import-question[aria-busy=false]');
  const done = chair.getByText('都核对好了');
  await question.waitFor();
  while ((await done.count()) === 0) {
    const saved = chair.waitForResponse(/\/causes\/answers$/);
    await question.getByRole('button', { name: /^业主暂时不详/ }).click();
    await saved;
    await question.or(done).waitFor();
  }

  await pressButton(chair, '采用这份名册');
  await chair.getByLabel('是同一个人', { exact: true }).check();
  await pressButton(chair, '保存核对结果');
  await chair.getByText('同名业主都核对好了').waitFor();
}

async function setUp(story: Story): Promise<Election> {
  const chair = await setUpCommunity(story, STAFF.chair);
  await importRoll(chair);

  await chair.getByRole('link', { name: /^下一步/ }).click();
  return { ...(await createPoll(story, chair, ['1', '2'])), phones: new Map() };
}

async function register(election: Election, owner: Owner): Promise<void> {
  const phone = await openOnPhone(election, owner.flat, `/e/${election.stage.community}#/register`);
  await pressButton(phone, '开始登记');
  await fillFlat(phone, toUnit(owner.flat));
  await phone.getByLabel(/^业主姓名/).fill(owner.name);
  await pressMain(phone);
  await phone.getByLabel('写好了，拍照').setInputFiles(SCAN);

  if (owner === NEWCOMER) {
    await phone.getByLabel('加拍证明').setInputFiles(SCAN);
    await phone.getByText('第 1 张证明已收到').waitFor();
  }
  await phone.getByLabel('我同意用这张照片核对身份').check();
  await pressMain(phone);
  await waitForStep(phone, '登记收到了');
  await phone.goto('about:blank');
}

/** Submits the forms. The newcomer is nominated before being added to the roll. */
async function sendForms(election: Election): Promise<void> {
  const { page } = election.stage;
  await register(election, NEWCOMER);

  for (const { flat, name } of CANDIDATES) {
    const phone = await openOnPhone(election, flat, page);
    await sendForm(phone, { unit: toUnit(flat), name });
    await phone.goto('about:blank');
  }
}

/** Puts the newcomer on the roll, which also enrols her phone. */
async function confirmNewcomer(member: Page): Promise<void> {
  await findLink(member, 'claims').click();
  await member.getByRole('button', { name: '确认，看下一份' }).click();
  await member.getByText('都核对完了').waitFor();
}

async function chooseCandidates(election: Election): Promise<void> {
  await startReviews(election);
  await confirmNewcomer(election.first);
  await publishCandidates(election, CANDIDATES.length);
}

function shareKeys({ chair, first, second }: Election, folder: string): Promise<KeyHolder[]> {
  const trustees = [
    { page: chair, name: STAFF.chair },
    { page: first, name: STAFF.first },
    { page: second, name: STAFF.second },
  ];
  return makeKeys(trustees, folder);
}

/** Delivers a slip to every known owner. Returns the phone voters' ballot links, by flat. */
async function deliverSlips({ chair }: Election): Promise<Record<string, string>> {
  await openTask(chair, 'homes?mark=undelivered');
  await chair.getByRole('button', { name: '打印通知单' }).click();
  await chair.getByRole('button', { name: /^打印 \d+ 户/ }).click();
  const slips = chair.locator('.printout article');
  await slips.first().waitFor();

  const links: Record<string, string> = {};
  for (const { flat } of PHONE_VOTERS) {
    const code = slips.filter({ hasText: spellFlat(flat) }).locator('.code');
    links[flat] = (await readCodes(code, `slip-${flat}`, 'print'))[0] ?? '';
  }
  const known = slips.filter({ hasNotText: new RegExp(UNKNOWN_FLATS.map(spellFlat).join('|')) });
  const serials = await known.locator('.serial').allInnerTexts();
  await printSheet(chair);

  await pressButton(chair, '更多');
  await pressButton(chair, '按存根登记送达');
  await chair.getByLabel('通知单编号').click();
  await enter(chair, serials);
  await chair.getByRole('link', { name: `还没送到 ${UNKNOWN_FLATS.length}`, exact: true }).waitFor();
  return links;
}

async function approvePhotos(election: Election): Promise<void> {
  const { second } = election;
  const owners = PHONE_VOTERS.filter((owner) => owner !== NEWCOMER);
  for (const owner of owners) await register(election, owner);

  await openTask(second, 'claims');
  for (const { name } of owners) {
    await second.getByRole('heading', { name }).waitFor();
    await second.getByRole('button', { name: '通过，看下一份' }).click();
  }
  await second.getByText('都核对完了').waitFor();
}

async function handOutPapers({ first }: Election): Promise<Paper[]> {
  const printed = await printPapers(first);
  await handOver(first, PAPER_STAIRWELLS);
  return printed.filter(({ label }) => PAPER_FLATS.some((flat) => label.includes(spellFlat(flat))));
}

/** Approves both sets of rules and chooses every candidate. */
async function voteByPhone(phone: Page): Promise<void> {
  await seeTitle(phone, /这是您家的选票/);
  await main(phone).click();

  for (const step of [1, 2, 3]) {
    await phone.locator('.step', { hasText: new RegExp(`^\\D*${step}`) }).waitFor();
    const candidates = await phone.locator('button.person').all();
    for (const choice of candidates.length > 0 ? candidates : [phone.locator('button.answer').first()])
      await choice.click();
    await main(phone).click();
  }

  await phone.locator('main code').waitFor();
  await main(phone).click();
  await seeTitle(phone, /已投票/);
  await phone.goto('about:blank');
}

async function vote(election: Election, links: Readonly<Record<string, string>>): Promise<void> {
  await holdVote(election, async () => {
    for (const [flat, link] of Object.entries(links)) await voteByPhone(await openOnPhone(election, flat, link));
  });
  for (const teller of [election.first, election.second]) await election.story.reopenConsole(teller);
}

async function expectLawfulResult({ story, stage }: Election): Promise<void> {
  const record = await stage.downloadFullRecord();
  expectVerified(record);
  const { participation, items } = readCertificate(unzip(Buffer.from(record)));
  expect(participation).toMatchObject({ entitled: { people: 23 }, electronic: { people: 10 }, paper: { people: 6 } });
  expect(items[0]).toHaveProperty('elected.length', CANDIDATES.length);

  const { overrides } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  const { warnings } = await stage.chair.ok<Schema<'PollRoad'>>('GET', `${stage.path}/road`);
  expect(overrides).toEqual([]);
  expect(Object.values(story.warnings).flat()).toEqual([expect.stringContaining('候选人数与应选人数相同')]);
  // The two unknown owners got no slip, and the new committee has not met yet.
  expect(warnings.map(({ code }) => code)).toEqual(['unreached', 'officers_missing']);
  expect(story.rounds).toEqual([
    ['roll', 'call_for_candidates', 'group_formed'],
    ['candidates'],
    ['meeting', 'counting'],
    ['result'],
  ]);
}

test.use({ serveOptions: [...SPRING, '--test-without', 'sms'] });

test('three people elect a committee without SMS, within 160 fixed actions and 45 days', { tag: '@core' }, async ({
  browser,
  program,
}) => {
  const folder = test.info().outputPath();
  const story = new Story(browser, program);
  const { watch } = story;
  const began = await program.now();

  const election = await watch.measure('roll, agenda and team', () => setUp(story));
  await watch.measure('publishing the roll', () => publishRoll(election));
  await watch.measure('owners’ forms', () => sendForms(election));
  await watch.measure('candidates', () => chooseCandidates(election));
  await watch.measure('announcement', () => announce(election));
  const holders = await watch.measure('keys', () => shareKeys(election, folder));
  await election.chair.getByText('已经全部锁定').waitFor();
  const links = await watch.measure('slips', () => deliverSlips(election));
  await watch.measure('registrations', () => approvePhotos(election));
  const papers = await watch.measure('paper ballots', () => handOutPapers(election));
  await watch.measure('voting', () => vote(election, links));
  await watch.measure('paper count', () => countBox(election, papers, '12345'));
  await watch.measure('decryption', () => decrypt(holders.slice(1)));
  await watch.measure('result', () => publishResult(election));
  await watch.measure('verification', () => expectLawfulResult(election));

  const days = Math.ceil(((await program.now()) - began) / DAY);
  await watch.measure('filing', () => fileResult(story, election.stage, election.chair));

  const fixedActions = watch.actions - GROWING_ACTIONS;
  console.log(`${days} days, ${fixedActions} fixed actions`);
  await story.finish();
  expect(days).toBeLessThanOrEqual(MAX_DAYS);
  expect(fixedActions).toBeLessThanOrEqual(MAX_FIXED_ACTIONS);
  // A much lower figure means that the counter is broken.
  expect(fixedActions).toBeGreaterThan(MAX_FIXED_ACTIONS / 2);
});
