/**
 * Of 726 voters, 40 hand in their ballot and 410 use a box. The test runs at a tenth of that size, unless
 * `YEPIAO_FULL_SIZE` is set.
 */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { goTo, inspect, open, sitDown } from './desk.ts';
import { enterStair, openCanvasserPhone } from './doors.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import type { Person, Program } from './program.ts';
import { shoot } from './site.ts';
import { HELPER, idNumber, OWNERS, Stage } from './stage.ts';
import { appointTellers } from './tellers.ts';
import { Voting } from './voting.ts';

const SIZE = process.env['YEPIAO_FULL_SIZE']
  ? { voters: 726, handedIn: 40, inBoxes: 410, share: '62.0%', short: 34 }
  : { voters: 73, handedIn: 4, inBoxes: 41, share: '61.6%', short: 4 };
const BOX = '北门';
const FLATS_PER_STAIRWELL = 12;
const STAIRWELLS_PER_BUILDING = 4;
const DAY_SECONDS = 24 * 3600;

test.use({ serveOptions: SPRING });

/** The first owner in building 3 also has flat 901 in building 4. */
async function announceOnPaper(program: Program): Promise<Stage> {
  const stage = await Stage.new(program);
  const items = [{ type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 5, alternates: 1 }];
  await stage.chair.change('PUT', stage.path, { title: '首次业主大会会议', items, paper_only: true });

  stage.moreFlats = `4,1,901,70.00,${OWNERS[0][1]},${idNumber(1)},\n`;
  for (let index = 0; index < SIZE.voters - OWNERS.length; index += 1) {
    const stairwell = Math.floor(index / FLATS_PER_STAIRWELL);
    const place = `${4 + Math.floor(stairwell / STAIRWELLS_PER_BUILDING)},${1 + (stairwell % STAIRWELLS_PER_BUILDING)}`;
    const room = `${1 + Math.floor((index % FLATS_PER_STAIRWELL) / 2)}0${1 + (index % 2)}`;
    stage.moreFlats += `${place},${room},${70 + (index % 23)}.50,吴秀兰,${idNumber(index + 100)},\n`;
  }

  await stage.toAnnouncement();
  await stage.says({ ...HELPER, boxes: [BOX] });
  return stage;
}

async function issuePapers({ path }: Stage, teller: Person): Promise<Schema<'PaperIssued'>[]> {
  await teller.ok('POST', `${path}/papers`, { body: { count: SIZE.voters } });

  const { doors } = await teller.ok<Schema<'DoorList'>>('GET', `${path}/doors`);
  const papers = [];
  for (const building of new Set(doors.map((door) => door.building))) {
    const body = { building, handed: true };
    papers.push(...(await teller.ok<Schema<'PapersIssued'>>('POST', `${path}/papers/issue`, { body })).papers);
  }
  return papers;
}

const findFlat = (page: Page, room: string) => page.getByRole('checkbox', { name: new RegExp(`^${room}`) });

test('ticks from the boxes give an estimate, a visiting list and the missing envelopes', async ({
  browser,
  program,
}) => {
  const stage = await announceOnPaper(program);
  const { chair, path } = stage;
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());

  await voting.makeKey();
  await chair.ok('POST', `${path}/voters`, { body: { made_by: 'service', because: '业主同意由系统制作' } });
  await voting.noticeHangs('meeting');
  await chair.ok('POST', `${path}/opening`, { body: {} });
  await voting.opens();
  await program.wait(3 * DAY_SECONDS);

  const [issuer, scanner] = await appointTellers(stage);
  const papers = await issuePapers(stage, issuer);

  // This stride spreads the voters over all stairwells, and starts with the owner of two flats.
  const voted = papers
    .map((paper, index) => ({ paper, order: (index * 7) % papers.length }))
    .sort((one, other) => one.order - other.order)
    .map(({ paper }) => paper);
  const inBoxes = voted.slice(0, SIZE.inBoxes);
  for (const { serial } of voted.slice(SIZE.inBoxes, SIZE.inBoxes + SIZE.handedIn))
    await scanner.ok('POST', `${path}/papers/return`, { body: { serial, envelope: 'sound' } });

  const { page, complaints } = await sitDown(browser, program, chair);

  await test.step('without ticks, every page says that turnout is unknown', async () => {
    await page.getByText('还不知道有多少人投了票').waitFor();
    expect(await page.innerText('main')).not.toMatch(/还差 \d|\d%/);
    await inspect(page, 'ticks-today-unknown');

    await goTo(page, '投票', '投票情况');
    await page.getByText('还不知道有多少人投了票').waitFor();
    expect(await page.innerText('main')).not.toMatch(/还差 \d|\d%/);
    await inspect(page, 'ticks-turnout-unknown');

    const owner = await open(browser, program, stage.page);
    await owner.page.getByText('有多少人投票，开箱以后才知道').waitFor();
    expect(await owner.page.innerText('main')).not.toMatch(/还差 \d/);
    await owner.close();
  });

  await test.step('the chair prints the list', async () => {
    await page.getByRole('link', { name: '录入打勾名单' }).click();
    await page.getByRole('button', { name: '打印打勾名单' }).click();
    await expect(page.locator('.sheet-paper td span')).toHaveCount(SIZE.voters + 1);
    await shoot(page, 'ticks-sheet');
    await page.getByRole('button', { name: '关闭' }).click();
  });

  await test.step('changing the stairwell saves a tick, which shows on both flats and can be removed', async () => {
    const [first, second] = [/^3栋2单元/, /^4栋1单元/].map((name) => page.getByRole('button', { name }));
    await findFlat(page, '101').check();
    await second?.click();
    await expect(findFlat(page, '901')).toBeChecked();
    await inspect(page, 'ticks-entry');

    await findFlat(page, '901').uncheck();
    await first?.click();
    await page.getByRole('heading', { name: '3栋2单元' }).waitFor();
    await expect(findFlat(page, '101')).not.toBeChecked();
  });

  await test.step('the ticks give an estimate', async () => {
    const { stairs } = await chair.ok<Schema<'TickList'>>('GET', `${path}/ticks`);
    const numbers = new Set(inBoxes.map(({ number }) => number));
    for (const { building, stair, flats } of stairs) {
      await page.getByRole('heading', { name: `${building}栋${stair}单元` }).waitFor();
      for (const { address } of flats.filter(({ number }) => numbers.has(number)))
        await findFlat(page, address.room).check();
      await page.getByRole('button', { name: /^保存/ }).click();
    }

    const card = page.locator('.gap-card');
    await card.getByText(`估计还差 ${SIZE.short} 人`).waitFor();
    await expect(card).toContainText(SIZE.share);
    await expect(card).toContainText(`已登记 ${SIZE.handedIn} 人，另有 ${SIZE.inBoxes} 人在票箱旁打了勾`);
    await expect(page.locator('.day-chart .total').last()).toHaveText(String(SIZE.handedIn + SIZE.inBoxes));
    await inspect(page, 'ticks-turnout');
  });

  await test.step('Today leads to the homes that have not voted', async () => {
    const remaining = SIZE.voters - SIZE.handedIn - SIZE.inBoxes;
    await goTo(page, '今天');
    await page.getByRole('heading', { name: new RegExp(`^估计还差 ${SIZE.short} 人`) }).waitFor();
    await page.getByRole('img', { name: `人数 ${SIZE.share}` }).waitFor();
    await inspect(page, 'ticks-today');

    await page.getByRole('link', { name: '安排上门' }).click();
    await page.getByRole('heading', { name: `还有 ${remaining} 户要上门提醒` }).waitFor();
    await inspect(page, 'ticks-visits');

    await page.getByRole('button', { name: '打印上门名单' }).click();
    await expect(page.locator('.sheet-paper tbody tr')).toHaveCount(remaining);
    await shoot(page, 'ticks-visit-sheet');
  });

  await test.step('the phone marks the returned ballots, on both flats of one owner', async () => {
    const phone = await openCanvasserPhone(browser, program, chair);
    await enterStair(phone.page, '4栋1单元');
    await phone.page.getByRole('button', { name: '901 ✓ 已交票' }).waitFor();
    await phone.page
      .getByRole('button', { name: /要提醒$/ })
      .first()
      .waitFor();
    await shoot(phone.page, 'ticks-phone');
    await phone.close();
  });

  await test.step('the tellers see the ticked flat whose envelope is missing', async () => {
    await voting.end();
    const { meeting } = await program.ok<{ meeting: { closes: string } }>('GET', `/api/v1/public/polls/${stage.poll}`);
    const found = inBoxes.slice(1);
    for (const teller of [issuer, scanner]) {
      await teller.signIn();
      const body = { box: BOX, sealed_at: meeting.closes, envelopes: found.length };
      await teller.ok('POST', `${path}/papers/boxes/seals`, { body });
    }
    for (const { serial } of found)
      await scanner.ok('POST', `${path}/papers/return`, { body: { serial, envelope: 'sound', box: BOX } });

    const teller = await sitDown(browser, program, scanner, `/c/${stage.community}/p/${stage.poll}/count`);
    await expect(teller.page.locator('.unmatched-ticks')).toContainText(/有 1 户打了勾，却没有信封\s*3栋2单元101/);
    await inspect(teller.page, 'ticks-unmatched');
    await teller.close();
  });

  expect(complaints).toEqual([]);
});
