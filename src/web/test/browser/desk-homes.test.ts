/**
 * Tests the console's list of homes. In the paper-only poll, 40 of 726 voters hand in their ballot and 410 use a box.
 * It runs at a tenth of that size, unless `YEPIAO_FULL_SIZE` is set.
 */
import { randomBytes } from 'node:crypto';
import type { Locator, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { goTo, inspect, open, sitDown } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import type { Program } from './program.ts';
import { shoot } from './site.ts';
import { HELPER, idNumber, OWNERS, Stage } from './stage.ts';
import { pressButton } from './story.ts';
import { appointTellers } from './tellers.ts';
import { PHOTO, Voting } from './voting.ts';

const SIZE = process.env['YEPIAO_FULL_SIZE']
  ? { voters: 726, handedIn: 40, inBoxes: 410, share: '62.0%', short: 34 }
  : { voters: 73, handedIn: 4, inBoxes: 41, share: '61.6%', short: 4 };
const BOX = '北门';
const POSTAL_ADDRESS = '海南省海口市椰林路 5 号 赵志强';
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

const findBox = (page: Page, name: string): Locator => page.getByRole('checkbox', { name, exact: true });
const findRow = (page: Page, flat: string): Locator =>
  page.getByRole('row').filter({ has: page.getByRole('button', { name: flat, exact: true }) });
const findCount = (page: Page, name: string): Locator => page.getByRole('link', { name, exact: true });

async function chooseFromMenu(page: Page, name: string | RegExp): Promise<void> {
  await pressButton(page, '更多');
  await page.getByRole('button', { name }).click();
}

test('a paper-only poll is printed at once, and its boxes count towards the turnout', async ({ browser, program }) => {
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
  const listUrl = `/c/${stage.community}/p/${stage.poll}/homes`;

  await test.step('every home is selected for the teller', async () => {
    const { page, close } = await sitDown(browser, program, issuer, listUrl);
    await page.getByText(`已选 ${SIZE.voters} 户`).waitFor();
    await inspect(page, 'homes-print-all');

    for (let printed = 0; printed < SIZE.voters;) {
      await page.getByRole('button', { name: /^打印 \d+ 张纸质选票/ }).click();
      await page.locator('.serial').first().waitFor();
      printed += await page.locator('.serial').count();
      await pressButton(page, '关闭');
    }
    await page.getByRole('heading', { name: '送完以后，按单元登记' }).waitFor();

    await goTo(page, '投票', '各户');
    await findRow(page, '3栋2单元101').getByRole('link', { name: '登记送票' }).waitFor();
    await expect(page.locator('.selection')).toHaveCount(0);
    await expect(page.getByRole('link', { name: /^还没送/ })).toHaveCount(1);
    await close();
  });

  const papers: Schema<'PaperListed'>[] = [];
  for (let cursor: string | undefined = ''; cursor !== undefined;) {
    const rows: { items: Schema<'PaperListed'>[]; next?: string } = await issuer.ok(
      'GET',
      `${path}/papers/list?limit=200${cursor && `&cursor=${cursor}`}`,
    );
    papers.push(...rows.items);
    cursor = rows.next;
  }
  papers.sort((one, other) => (one.number ?? 0) - (other.number ?? 0));
  expect(papers).toHaveLength(SIZE.voters);
  for (const { serial } of papers) await issuer.ok('POST', `${path}/papers/hand-over`, { body: { serial } });

  // This stride spreads the voters over all stairwells, and starts with the owner of two flats.
  const voted = papers
    .map((paper, index) => ({ paper, order: (index * 7) % papers.length }))
    .sort((one, other) => one.order - other.order)
    .map(({ paper }) => paper);
  const inBoxes = voted.slice(0, SIZE.inBoxes);
  for (const { serial } of voted.slice(SIZE.inBoxes, SIZE.inBoxes + SIZE.handedIn))
    await scanner.ok('POST', `${path}/papers/return`, { body: { serial, envelope: 'sound' } });

  const { page, complaints } = await sitDown(browser, program, chair);

  await test.step('without ticks, the shortfall is only an upper bound', async () => {
    await page.getByText('票箱里有多少票还不知道').waitFor();
    expect(await page.innerText('main')).not.toMatch(/(?<!最多)还差 \d/);

    await page.getByRole('link', { name: '记已投箱' }).click();
    await page.getByRole('heading', { name: `已参加 ${SIZE.handedIn} 人，最多还差` }).waitFor();
    await expect(page.getByRole('link', { name: /^还没参加/ })).toHaveAttribute('aria-current', 'true');

    const owner = await open(browser, program, stage.page);
    await owner.page.getByText('有多少人投票，开箱以后才知道').waitFor();
    expect(await owner.page.innerText('main')).not.toMatch(/还差 \d/);
    await owner.close();
  });

  await test.step('the chair prints the tick list', async () => {
    await chooseFromMenu(page, '票箱打勾名单');
    await expect(page.locator('.sheet-paper td span')).toHaveCount(SIZE.voters + 1);
    await pressButton(page, '关闭');
  });

  await test.step('unsaved ticks outlast a failed save and a reload, and saved ones can be undone', async () => {
    await findBox(page, '4栋1单元901').click();
    await expect(findBox(page, '3栋2单元101')).toBeChecked();
    await findBox(page, '3栋2单元102').check();

    await page.route('**/ticks', (route) => route.abort(), { times: 1 });
    await pressButton(page, '记 2 户已投箱');
    await page.getByRole('alert').waitFor();
    await goTo(page, '今天');
    await page.reload();
    await goTo(page, '投票');
    await pressButton(page, '记 2 户已投箱');
    await findCount(page, '已投箱 2').waitFor();

    await pressButton(page, '撤销');
    await findRow(page, '3栋2单元102').getByRole('button', { name: '记已投箱' }).click();
    await findCount(page, '已投箱 1').waitFor();
    await pressButton(page, '3栋2单元102');
    await pressButton(page, '记错了，没有投箱');
    await expect(findRow(page, '3栋2单元102')).toContainText('已领纸质选票');
  });

  await test.step('the ticks count towards the turnout', async () => {
    for (const [index, stairwell] of (
      await page.getByLabel('看哪个单元').locator('option').allInnerTexts()
    ).entries()) {
      if (index === 0) continue;

      await page.getByLabel('看哪个单元').selectOption({ index });
      const flats = inBoxes.map(({ address }) => `${address?.building}栋${address?.stair}单元${address?.room}`);
      for (const flat of flats.filter((name) => name.startsWith(stairwell.trim()))) await findBox(page, flat).check();
    }
    await pressButton(page, `记 ${SIZE.inBoxes} 户已投箱`);

    await page.getByRole('heading', { name: `已参加 ${SIZE.handedIn} 人，估计还差 ${SIZE.short} 人` }).waitFor();
    await expect(page.locator('.turnout-strip')).toContainText(`另有 ${SIZE.inBoxes} 户记了已投箱`);
    await expect(page.locator('.turnout-strip .possible')).toHaveCount(2);
    await inspect(page, 'homes-ticked');

    await goTo(page, '投票', '投票情况');
    await expect(page.locator('.gap-card')).toContainText(SIZE.share);
    await expect(page.locator('.day-chart .total').last()).toHaveText(String(SIZE.handedIn + SIZE.inBoxes));
    await shoot(page, 'homes-turnout');
  });

  await test.step('Today leads to the homes that have not voted', async () => {
    const remaining = SIZE.voters - SIZE.handedIn - SIZE.inBoxes;
    await goTo(page, '今天');
    await page.getByRole('img', { name: `人数 ${SIZE.share}` }).waitFor();
    await expect(page.locator('.gauge .boxes')).toHaveCount(2);
    await shoot(page, 'homes-today');

    await page.getByRole('link', { name: '安排上门' }).click();
    await expect(findCount(page, `还没参加 ${remaining}`)).toHaveAttribute('aria-current', 'true');
    await findBox(page, '4栋1单元').waitFor();
    await expect(findBox(page, '4栋1单元901')).toHaveCount(0);
    await pressButton(page, '打印名单');
    await expect(page.locator('.sheet-paper tbody tr')).toHaveCount(remaining);
    await shoot(page, 'homes-visit-list');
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

  expect(complaints.filter((complaint) => !complaint.includes('ERR_FAILED'))).toEqual([]);
});

test('staff deliver slips, answer requests and print for the homes that asked', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  const { chair, path } = stage;
  stage.moreFlats = ['101', '102', '201']
    .map((room, index) => `4,1,${room},70.00,吴秀兰,${idNumber(index + 100)},\n`)
    .join('');
  await stage.toAnnouncement();
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.open();
  const [teller] = await appointTellers(stage);
  const choices = [
    [0, 1, 1, 1, 1, 1, 0],
    [1, 0, 0],
    [0, 1, 0],
  ];
  await voting.vote(1, choices);

  const { items } = await chair.ok<{ items: Schema<'VoterHome'>[] }>('GET', `${path}/homes`);
  async function visit(number: number, outcome: string, more: object = {}): Promise<void> {
    const { now: at } = await chair.ok<Schema<'HomesSummary'>>('GET', `${path}/homes/summary`);
    await chair.ok('POST', `${path}/visits`, {
      body: { id: randomBytes(16).toString('hex'), number, outcome, at, ...more },
    });
  }

  const { page, complaints } = await sitDown(browser, program, chair);
  await goTo(page, '投票');

  await test.step('one click selects a stairwell, whose delivery can be undone', async () => {
    await findBox(page, '4栋1单元').check();
    await pressButton(page, '记 3 户已送通知单');
    await expect(page.getByLabel('放进信箱')).toBeChecked();
    await inspect(page, 'homes-delivery');
    await pressButton(page, '记下已送达');
    await findCount(page, '已送通知单 3').waitFor();

    await pressButton(page, '撤销');
    await findCount(page, '还没送到 10').waitFor();
  });

  await test.step('the chair records visits, and sees who prints', async () => {
    for (const flat of ['3栋2单元102', '3栋2单元201']) {
      await pressButton(page, flat);
      await pressButton(page, '要纸质选票');
      await expect(findRow(page, flat)).toContainText('等计票人打印');
    }

    await findRow(page, '3栋2单元202').getByRole('button', { name: '记送达' }).click();
    await pressButton(page, '记下已送达');
    await findRow(page, '3栋2单元202').getByRole('button', { name: '记上门' }).click();
    await pressButton(page, '人在外地');
    await expect(findRow(page, '3栋2单元202')).toContainText('记：人在外地');
    await findRow(page, '3栋2单元202').getByRole('button', { name: '打电话' }).click();
    await page.getByRole('link', { name: OWNERS[3][2] }).waitFor();
    await pressButton(page, '关闭');

    await pressButton(page, '3栋2单元202');
    await pressButton(page, '看电话');
    await page.getByRole('link', { name: OWNERS[3][2] }).waitFor();
    await pressButton(page, '关闭');
  });

  await test.step('a postal ballot can be printed once its address is approved', async () => {
    await program.ok('POST', `/api/v1/public/polls/${stage.poll}/voter-requests/own`, {
      body: {
        unit: { building: '3', stair: '2', room: '301' },
        way: 'post',
        phone: '13900002468',
        address: POSTAL_ADDRESS,
      },
    });
    await page.reload();
    await findRow(page, '3栋2单元301').getByRole('button', { name: '答复申请' }).click();
    await pressButton(page, '看电话');
    await page.getByText(POSTAL_ADDRESS).waitFor();
    await inspect(page, 'homes-request');
    await pressButton(page, '视频核实了');
    await expect(findRow(page, '3栋2单元301')).toContainText(/地址已核实[^]*等计票人打印/);
  });

  await test.step('a teller prints only for the selected homes that have not taken part', async () => {
    const desk = await sitDown(browser, program, teller, `/c/${stage.community}/p/${stage.poll}/homes`);
    for (const room of ['101', '102', '301']) await findBox(desk.page, `3栋2单元${room}`).check();
    await desk.page.getByText('其中 1 户要邮寄').waitFor();
    await inspect(desk.page, 'homes');

    await pressButton(desk.page, '打印 2 张纸质选票');
    await expect(desk.page.locator('.sheet-paper .label')).toHaveCount(2);
    await desk.page.locator('.sheet-paper').getByText(POSTAL_ADDRESS).waitFor();
    await shoot(desk.page, 'homes-postal');
    await pressButton(desk.page, '关闭');

    await findRow(desk.page, '3栋2单元201').getByRole('button', { name: '打印选票' }).click();
    await expect(desk.page.locator('.sheet-paper .label')).toHaveCount(1);
    expect((await teller.ok<Schema<'Papers'>>('GET', `${path}/papers`)).balance.issued).toBe(3);
    expect(desk.complaints.filter((complaint) => !complaint.includes('409'))).toEqual([]);
    await desk.close();
  });

  await test.step('the chair resolves conflicting visits, and saves a photo', async () => {
    const slip = items[5]?.slip;
    await visit(6, 'letterbox', { slip, photo: PHOTO });
    await visit(6, 'refused');
    await visit(7, 'refused');
    await page.reload();
    await expect(findRow(page, '3栋2单元302')).toContainText('记录对不上');

    await pressButton(page, '3栋2单元302');
    const [photo] = await Promise.all([page.waitForEvent('download'), pressButton(page, '照片')]);
    expect(await photo.failure()).toBeNull();
    await pressButton(page, '这条记错了');
    await expect(findRow(page, '3栋2单元302')).not.toContainText('记录对不上');
  });

  await test.step('the menu has the photo rule, the register and the public notice', async () => {
    await chooseFromMenu(page, /送达时拍照/);
    await page.getByLabel('每一户都要拍').check();
    await pressButton(page, '保存');
    await page.getByText('已保存。').waitFor();
    expect(await chair.ok('GET', `${path}/homes/summary`)).toMatchObject({ photo_rule: 'always' });

    const [sheet] = await Promise.all([page.waitForEvent('download'), pressButton(page, '存为 Excel')]);
    expect(sheet.suggestedFilename()).toBe('各户.xlsx');

    await chooseFromMenu(page, '送达登记表');
    await page
      .locator('.sheet-paper')
      .getByRole('row', { name: /302.*信箱/ })
      .waitFor();
    // The layout is portrait because some browsers ignore a request for landscape.
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
    expect(Math.round((Number(/MediaBox \[0 0 (\d+)/.exec(pdf)?.[1]) / 72) * 25.4)).toBe(210);
    await pressButton(page, '关闭');

    await chooseFromMenu(page, '起草送达公告');
    await page.getByRole('heading', { level: 1, name: '送达公告' }).waitFor();
  });

  await test.step('an owner asks for a reminder, and the chair reminds a stairwell', async () => {
    const link = new URL(voting.slip(8));
    const owner = await open(browser, program, link.pathname + link.hash);
    await pressButton(owner.page, '晚点再投，到时提醒我');
    await owner.page.getByText('会发短信提醒您').waitFor();
    await owner.close();

    await goTo(page, '投票', '投票情况');
    await page.getByText('1 位业主要了提醒').click();
    await page
      .getByRole('row', { name: /3栋2单元/ })
      .getByRole('button')
      .click();
    await pressButton(page, '发送');
    await page.getByRole('row', { name: /3栋2单元.*\d\d:\d\d/ }).waitFor();
  });

  expect(complaints).toEqual([]);
});
