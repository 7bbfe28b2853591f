/** Counts the sheets of paper that the notices of a large community take. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import type { Person } from './program.ts';
import { HELPER, idNumber, Stage } from './stage.ts';
import { SCAN } from './story.ts';
import { appointTellers, openEmptyBoxes } from './tellers.ts';
import { PHOTO, Voting } from './voting.ts';

const BUILDINGS = 15;
const FLATS_PER_BUILDING = 52;
const PARKING_SPACES = 120;
const BALLOTS = 560;

const ITEMS = [
  { type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 7, alternates: 2 },
  { type: 'matter', subject: 'rules_of_procedure', title: '是否通过业主大会议事规则', text: '全文另附。' },
  { type: 'matter', subject: 'management_rules', title: '是否通过管理规约', text: '全文另附。' },
  { type: 'matter', subject: 'property_company', title: '是否选聘绿园物业服务有限公司' },
];
/** The room, name and phone number of each. They live in stairwell 2 of building 3. */
const CANDIDATES = Array.from(
  '赵钱孙李周郑王冯陈卫蒋沈',
  (surname, at) => [`${at + 1}01`, `${surname}建国`, `139000000${10 + at}`] as const,
);

function writeRoll(): string {
  const lines = CANDIDATES.map(
    ([room, name, phone], at) => `3,2,${room},住宅,80.50,${name},${idNumber(at + 1)},${phone}`,
  );

  for (let index = 0; index < BUILDINGS * FLATS_PER_BUILDING; index += 1) {
    const building = 1 + Math.floor(index / FLATS_PER_BUILDING);
    const flat = index % FLATS_PER_BUILDING;
    if (building === 3 && flat < CANDIDATES.length) continue;

    const owner = `吴秀兰,${idNumber(index + 100)},`;
    lines.push(`${building},${1 + (flat % 4)},${1 + Math.floor(flat / 4)}03,住宅,${60 + flat}.25,${owner}`);
    if (index >= BUILDINGS * FLATS_PER_BUILDING - PARKING_SPACES) lines.push(`车库,,B${index},车位,12.50,${owner}`);
  }
  return ['楼栋,单元,房号,用途,专有面积,权利人姓名,证件号码,手机号', ...lines, ''].join('\n');
}

async function freezeNotice({ chair, path }: Stage, kind: string): Promise<Schema<'Notice'>> {
  await chair.signIn();
  const draft = await chair.ok<Schema<'Notice'>>('POST', `${path}/notices`, { body: { kind } });
  const notice = `${path}/notices/${draft.id}`;

  const parts = draft.parts.map(({ part, text }) => ({ part, text: text.replaceAll('【请填写】', '社区服务站') }));
  await chair.change(
    'PUT',
    notice,
    { parts, places: draft.places, ...(draft.window && { window: draft.window }) },
    notice,
  );
  await chair.change('POST', `${notice}/freeze`, {}, notice);
  return chair.ok<Schema<'Notice'>>('GET', notice);
}

async function issueBallots({ path }: Stage, teller: Person): Promise<Schema<'PaperIssued'>[]> {
  await teller.signIn();

  const issued: Schema<'PaperIssued'>[] = [];
  for (let building = 1; building <= BUILDINGS; building += 1) {
    await teller.ok('POST', `${path}/papers`, { body: { count: FLATS_PER_BUILDING } });

    const body = { building: String(building), handed: true };
    issued.push(...(await teller.ok<Schema<'PapersIssued'>>('POST', `${path}/papers/issue`, { body })).papers);
  }
  return issued;
}

/** Eight candidates win a majority, and every proposal passes. */
function addUp(ballots: readonly Schema<'PaperIssued'>[]): Schema<'PaperCounted'>[] {
  const weigh = (from: number, to: number): Schema<'PaperWeight'> => ({
    people: to - from,
    area: ballots.slice(from, to).reduce((sum, { area }) => sum + area, 0),
  });
  const piles = { valid: weigh(0, BALLOTS), blank: weigh(0, 0), invalid: weigh(0, 0) };

  const election = { ...piles, options: CANDIDATES.map((_, at) => weigh(0, at < 8 ? 400 - 10 * at : 100 - at)) };
  const proposal = { ...piles, options: [weigh(0, 450), weigh(450, 520), weigh(520, BALLOTS)] };
  return [election, proposal, proposal, proposal];
}

async function openVoting({ chair, path }: Stage, voting: Voting, meeting: Schema<'Notice'>): Promise<void> {
  for (const place of meeting.places) {
    const postings = `${path}/notices/${meeting.id}/postings?seen=hangs&place=${encodeURIComponent(place)}`;
    await chair.ok('POST', postings, { raw: Buffer.from(PHOTO, 'base64') });
  }

  await voting.makeKey();
  await chair.ok('POST', `${path}/voters`, { body: { made_by: 'service', because: '只用纸质选票' } });
  await chair.ok('POST', `${path}/opening`, { body: {} });
  await voting.opens();
}

async function voteOnPaper(stage: Stage, voting: Voting, tellers: readonly [Person, Person]): Promise<void> {
  const [first, second] = tellers;
  const issued = await issueBallots(stage, first);
  const returned = issued.filter((_, index) => index % 39 < 28);
  expect(returned).toHaveLength(BALLOTS);

  await second.signIn();
  for (const { serial } of returned)
    await second.ok('POST', `${stage.path}/papers/return`, { body: { serial, envelope: 'sound' } });
  await voting.end();
  await openEmptyBoxes(stage, tellers);

  const pile = { valid: BALLOTS, void: 0, duplicate: 0, unused: 0 };
  const questions = addUp(returned);
  for (const teller of tellers) {
    await teller.signIn();
    await teller.ok('POST', `${stage.path}/papers/tally`, { body: { pile, questions } });
  }

  const { scan } = await first.ok<{ scan: string }>('PUT', `${stage.path}/papers/scan`, { raw: SCAN.buffer });
  await second.ok('POST', `${stage.path}/papers/seal`, { body: { scan } });
  await voting.count();
}

async function countPdfPages(page: Page, path: string): Promise<number> {
  const pdf = await page.pdf({ preferCSSPageSize: true, path });
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
}

test('the notices for 780 flats take few sheets, and the screen says how many', async ({ browser, startProgram }) => {
  test.slow();
  const program = await startProgram({ options: SPRING });
  const stage = await Stage.new(program, [], ITEMS, 'national');
  await stage.chair.change(
    'PUT',
    stage.path,
    { title: '首次业主大会会议', items: ITEMS, paper_only: true },
    stage.path,
  );
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  const tellers = await appointTellers(stage);

  const sheets: Record<string, number> = {};
  async function print(kind: string): Promise<Schema<'Notice'>> {
    const notice = await freezeNotice(stage, kind);
    expect(notice.places).toHaveLength(BUILDINGS);

    const screen = `/c/${stage.community}/p/${stage.poll}/notices/${notice.id}`;
    const { page, complaints, close } = await sitDown(browser, program, stage.chair, screen);
    const stated = await page.getByText(/^共 \d+ 张/).innerText();
    if (kind === 'result') await inspect(page, 'notice-sheets');

    await page.getByRole('button', { name: '打印', exact: true }).click();
    await page.locator('.sheet-paper .page').first().waitFor();
    sheets[kind] = await countPdfPages(page, test.info().outputPath(`${kind}.pdf`));

    expect(stated, kind).toContain(`共 ${sheets[kind]} 张`);
    expect(complaints).toEqual([]);
    await close();
    return notice;
  }

  await stage.says(HELPER);
  await stage.publishRoll(writeRoll());
  for (const kind of ['group_formed', 'roll', 'call_for_candidates']) await print(kind);

  await stage.waitFor('roll');
  await stage.step('open-nomination', {});
  for (const owner of CANDIDATES) await stage.nominate(owner);
  await stage.waitForNominations();
  await stage.publishCandidates();
  await print('candidates');

  await stage.waitFor('candidates');
  await stage.announce();
  const meeting = await print('meeting');
  await print('counting');

  await openVoting(stage, voting, meeting);
  await voteOnPaper(stage, voting, tellers);
  await stage.step('publish-result', {});
  await print('result');

  test.info().annotations.push({ type: 'sheets', description: JSON.stringify(sheets) });
  // The profiles fill two pages. A third would hold only their title or signature.
  expect(sheets['candidates']).toBe(BUILDINGS + 2);
  expect(sheets['result']).toBeLessThanOrEqual(45);
  expect(Object.values(sheets).reduce((sum, count) => sum + count)).toBeLessThanOrEqual(200);
});
