/**
 * Owners choose among three companies, by phone and on paper. Nobody wins, a run-off follows, and both records are
 * verified.
 */
import type { Locator, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { expectToolToAgree, hasIndependentTool, unzip, verifyRecord } from './bundle.ts';
import { Consoles } from './consoles.ts';
import { confirmWarnings, inspect, postponeLocks } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { enter, enterFirst } from './paper-count.ts';
import type { Person } from './program.ts';
import { shoot } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';
import { pressButton, SCAN } from './story.ts';
import { appointTellers, handOutPapers, openEmptyBoxes } from './tellers.ts';
import { castIt, main, openSlip, seeTitle } from './voter.ts';
import { Voting } from './voting.ts';

const GREEN = '绿园物业';
const CALM = '安和物业';
const FINE = '嘉宁物业';
/** A table as WPS copies it to the clipboard, with one company per column. */
const TABLE = `项目\t${GREEN}\t${CALM}\t${FINE}\r\n物业费\t1.80 元/㎡·月\t1.65 元/㎡·月\t2.10 元/㎡·月\r\n服务内容\t"保洁每天 2 次\n门岗 24 小时"\t保洁每天 1 次\t有管家\r\n合同期限\t3 年\t3 年\t5 年\r\n`;

async function readPoll({ chair, path }: Stage) {
  const poll = await chair.ok<Schema<'Poll'>>('GET', path);
  const offers = poll.items.flatMap((item) => (item.type === 'choice' ? item.offers : []));
  return { poll, offers, names: offers.map(({ name }) => name) };
}

const paste = (field: Locator, text: string): Promise<void> =>
  field.evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);

/** Encodes a choice for `yepiao vote`, with one mark for each option, then for "none of these" and "abstain". */
const encodeChoice = (names: readonly string[], chosen: string): number[][] => [
  [...names.map((name) => Number(name === chosen)), 0, 0],
];

async function openVoting(stage: Stage): Promise<Voting> {
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.open();
  return voting;
}

/**
 * Issues a paper ballot to every owner, of whom the last `count` return it. Returns the tellers and the ballots' areas.
 */
async function collectPapers(stage: Stage, voting: Voting, count: number) {
  const tellers = await appointTellers(stage);
  const papers = (await handOutPapers(stage, tellers[0], OWNERS.length)).slice(-count);
  for (const { serial } of papers)
    await tellers[1].ok('POST', `${stage.path}/papers/return`, { body: { serial, envelope: 'sound' } });
  await voting.end();
  await stage.chair.signIn();
  await openEmptyBoxes(stage, tellers);
  return { tellers, areas: papers.map(({ area }) => area) };
}

/** Submits a teller's totals. Each mark is the 1-based number of an answer, or 0 for a blank. */
async function submitTotals(
  stage: Stage,
  teller: Person,
  areas: readonly number[],
  marks: readonly number[],
): Promise<void> {
  const sum = (has: (mark: number) => boolean) => {
    const counted = areas.filter((_, at) => has(marks[at] ?? 0));
    return { people: counted.length, area: counted.reduce((all, area) => all + area, 0) };
  };
  const options = Array.from({ length: (await readPoll(stage)).names.length + 2 }, (_, at) =>
    sum((mark) => mark === at + 1),
  );
  const question = {
    options,
    valid: sum((mark) => mark > 0),
    blank: sum((mark) => mark === 0),
    invalid: sum(() => false),
  };
  await teller.ok('POST', `${stage.path}/papers/tally`, {
    body: { pile: { valid: areas.length, void: 0, duplicate: 0, unused: 0 }, questions: [question] },
  });
}

async function sealAndCount(stage: Stage, voting: Voting, one: Person, other: Person): Promise<void> {
  await other.ok('POST', `${stage.path}/papers/seal`, {
    body: await one.ok('PUT', `${stage.path}/papers/scan`, { raw: SCAN.buffer }),
  });
  await voting.count();
  await stage.chair.signIn();
}

async function takeStep(page: Page, name: string): Promise<void> {
  await confirmWarnings(page);
  await postponeLocks(page);
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** Checks the record in the filing bundle with our verifier and the independent one. */
async function verifyBundle(page: Page): Promise<void> {
  await page.getByRole('link', { name: /^备案/ }).click();
  await page.getByRole('button', { name: '全部打印' }).waitFor();
  expect(await page.locator('body').innerText()).not.toMatch(/候选|报名|当选/);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /^下载/ }).click(),
  ]);
  const chunks = (await (await download.createReadStream()).toArray()) as Buffer[];
  const files = unzip(Buffer.concat(chunks));
  verifyRecord(files);
  if (hasIndependentTool) expectToolToAgree(files);
}

test('owners choose among three companies in two rounds', async ({ browser, program }) => {
  const consoles = new Consoles(browser, program);
  const first = await Stage.new(
    program,
    [],
    [{ type: 'matter', subject: 'other_major', title: '是否授权业主委员会签约', amount: 120_000 }],
  );

  let second: Stage;
  let firstSlip: string;

  const openScreen = ({ community, poll }: Stage, person: Person, screen: string): Promise<Page> =>
    consoles.open(person, `/c/${community}/p/${poll}${screen}`);

  await consoles.step('the chair pastes three bids without losing earlier input', async () => {
    const page = await openScreen(first, first.chair, '/items/edit');
    await page.getByLabel('这次会议叫什么').fill('选聘物业的业主大会会议');
    await pressButton(page, '+ 加一项');
    await page.getByRole('button', { name: /^几家物业里选一家/ }).click();
    const offer = (number: number): Locator => page.getByRole('group', { name: `方案 ${number}`, exact: true });
    await offer(1).getByLabel('名称', { exact: true }).fill(GREEN);
    await offer(1).getByLabel('合同期限').fill('三年');
    await offer(1)
      .locator('input[type=file]')
      .setInputFiles({ ...SCAN, name: '绿园合同.png' });
    await offer(1).getByLabel('附件名称 1').waitFor();
    await paste(page.getByLabel(/粘贴到这里/), '绿园物业的报价');
    await page.getByText('这不是表格').waitFor();
    await paste(page.getByLabel(/粘贴到这里/), TABLE);
    await pressButton(page, '撤销');
    expect(await offer(1).getByLabel('合同期限').inputValue()).toBe('三年');
    await paste(offer(2).getByLabel('名称', { exact: true }), TABLE);
    await page.getByText(`已填入 3 个方案：${GREEN}、${CALM}、${FINE}。`).waitFor();
    await page.locator('.offers-preview').getByText('2.10 元/㎡·月').waitFor();
    await offer(3).getByLabel(/^金额/).fill('96万');
    await inspect(page, 'offers');

    await offer(3).getByLabel('名称', { exact: true }).fill('都不同意');
    await page.reload();
    await pressButton(page, '保存');
    await offer(3)
      .getByText(/不必写成方案/)
      .waitFor();
    await offer(3).getByLabel('名称', { exact: true }).fill(FINE);
    await pressButton(page, '保存');
    await page.getByText('已经保存').waitFor();
    const saved = await readPoll(first);
    expect(saved.poll.items[0]).toMatchObject({ amount: 120_000 });
    expect(saved.offers).toMatchObject([
      {
        name: GREEN,
        cells: ['1.80 元/㎡·月', '保洁每天 2 次\n门岗 24 小时', '3 年'],
        annexes: [{ title: '绿园合同' }],
      },
      { name: CALM },
      { name: FINE, amount: 96_000_000 },
    ]);

    await page.getByRole('link', { name: '修改事项' }).click();
    await page.getByRole('button', { name: '删掉这一项', exact: true }).first().click();
    await pressButton(page, '保存');
    await page.getByText('系统抽签排定方案的顺序').waitFor();
    await page.getByRole('link', { name: '看业主看到的选票' }).waitFor();
    expect((await readPoll(first)).poll.items).toEqual(saved.poll.items.slice(1));
    expect(await page.locator('body').innerText()).not.toMatch(/候选|报名|选委员/);
    await inspect(page, 'offers-saved');
    await page.getByRole('link', { name: '看业主看到的选票' }).click();
    await expect
      .poll(() => page.locator('.ballot-answer').allInnerTexts())
      .toEqual([GREEN, CALM, FINE, '都不同意', '弃权']);
    await shoot(page, 'desk-offers-ballot');
  });

  await consoles.step('the chair starts a run-off when the leading bid has only half of the votes', async () => {
    await first.publishRoll();
    await first.waitFor('roll');
    await first.says(HELPER);
    const announcing = await openScreen(first, first.chair, '');
    await announcing.getByRole('button', { name: /发布会议公告$/ }).click();
    await announcing.getByRole('dialog').locator('.paper', { hasText: FINE }).waitFor();
    expect(await announcing.locator('body').innerText()).not.toMatch(/候选|报名/);
    await shoot(announcing, 'desk-offers-announce');
    await takeStep(announcing, '发布会议公告');
    const { names } = await readPoll(first);

    const voting = await openVoting(first);
    firstSlip = voting.slip(1);
    const phone = await openSlip(browser, firstSlip);
    await seeTitle(phone.page, /这是您家的选票/);
    await main(phone.page).click();
    await phone.page.fill('#typed', await program.code(OWNERS[0][2]));
    await main(phone.page).click();
    await phone.page.locator('button.answer', { hasText: GREEN }).click();
    await main(phone.page).click();
    await phone.page.locator('main code').waitFor();
    await castIt(phone);
    await phone.context.close();
    for (const [at, name] of [GREEN, GREEN, FINE].entries()) await voting.vote(at + 2, encodeChoice(names, name));

    const { tellers, areas } = await collectPapers(first, voting, 4);
    const green = names.indexOf(GREEN) + 1;
    const calm = names.indexOf(CALM) + 1;
    const fine = names.indexOf(FINE) + 1;
    const marks = [green, calm, calm, 0];
    await submitTotals(first, tellers[1], areas, [green, calm, fine, 0]);

    const count = await openScreen(first, tellers[0], '/count');
    await count.getByText(`${green} ${GREEN}`).first().waitFor();
    const typedAreas = areas.map((area) => (area / 100).toFixed(2));
    await enter(count, [`${typedAreas[0]} 12`]);
    await count.getByText('只能选一个').waitFor();
    await shoot(count, 'desk-offers-count');
    const covers = await enterFirst(
      count,
      typedAreas.map((area, index) => `${area} ${marks[index]}`),
    );

    await pressButton(count, '交上我的计票');
    const differing = count.locator('.panel.warn', { hasText: '两个人录的不一样' });
    await differing.waitFor();
    expect((await differing.locator('li').allInnerTexts()).map((line) => line.slice(-4)).sort()).toEqual(
      [CALM, FINE].sort(),
    );

    // Neither teller compared the codes. Once they do, the earlier difference is no longer shown.
    await pressButton(count, '对方也录完了，输入对方的核对码');
    await enter(count, covers);
    await count.getByText('第 1 捆一致。').waitFor();
    expect(await differing.count()).toBe(0);

    await submitTotals(first, tellers[1], areas, marks);
    await pressButton(count, '交上我的计票');
    await count.getByRole('button', { name: '打印计票单' }).waitFor();
    await sealAndCount(first, voting, ...tellers);

    const page = await openScreen(first, first.chair, '/result');
    await page.getByRole('heading', { name: '表决有效：没有方案被选中' }).waitFor();
    const row = (name: string): Promise<string> => page.locator('.ranking > li', { hasText: name }).innerText();
    expect(await row(GREEN)).toMatch(/4 人\s+50\.0%[^]*进入第二轮/);
    expect(await row(FINE)).toMatch(/1 人\s+12\.5%[^]*未选中/);
    // Without the blank ballot, four votes out of seven would be a majority.
    await page.getByText(`结论不同（选中${GREEN}）`).waitFor();
    await pressButton(page, '公布结果');
    await takeStep(page, '公布结果');
    await page.getByRole('button', { name: /定稿$/ }).waitFor();
    await page.goBack();
    await page.getByRole('button', { name: '发起第二轮表决' }).waitFor();
    await inspect(page, 'offers-undecided');
    await verifyBundle(page);
    await page.locator('.menu').getByRole('link', { name: /^今天/ }).click();
    await page.getByRole('link', { name: '去发起第二轮' }).waitFor();
    await shoot(page, 'desk-offers-today');
    await page.getByRole('link', { name: '去发起第二轮' }).click();
    await pressButton(page, '发起第二轮表决');
    await pressButton(page, '发起第二轮表决');
    await page.getByRole('link', { name: '看第一轮的结果' }).click();
    await page.getByRole('link', { name: '去第二轮表决' }).click();
    await page.getByText('这是第二轮表决').waitFor();
    second = new Stage(
      program,
      first.chair,
      first.members,
      first.community,
      (await readPoll(first)).poll.run_off ?? '',
    );
    expect(page.url()).toContain(second.poll);
  });

  await consoles.step('the run-off has two fixed options, and one of them wins', async () => {
    const { offers } = await readPoll(second);
    expect(offers.map(({ name }) => name).sort()).toEqual([GREEN, CALM].sort());
    const editor = await openScreen(second, second.chair, '/items/edit');
    await editor.getByLabel('这次会议叫什么').fill('选聘物业的第二轮表决');
    expect(await editor.getByRole('textbox').count()).toBe(2);
    await pressButton(editor, '保存');
    await editor.getByText('已经保存').waitFor();
    expect((await readPoll(second)).offers).toEqual(offers);

    const { next } = await second.chair.ok<Schema<'PollRoad'>>('GET', `${second.path}/road`);
    await second.step('publish-roll', { roll_version: next?.roll_version ?? '' });
    await second.waitFor('roll');
    await second.announce();
    const { names } = await readPoll(second);
    const green = names.indexOf(GREEN) + 1;
    const calm = names.indexOf(CALM) + 1;
    const voting = await openVoting(second);
    // An owner who scans the old slip must not think that they have voted in the run-off.
    const phone = await openSlip(browser, firstSlip);
    expect(await phone.page.getByRole('link', { name: '去看新的表决' }).getAttribute('href')).toBe(second.page);
    await shoot(phone.page, 'vote-old-slip');
    await phone.context.close();
    await voting.vote(1, encodeChoice(names, GREEN));
    const { tellers, areas } = await collectPapers(second, voting, 7);
    for (const teller of tellers)
      await submitTotals(second, teller, areas, [green, green, green, green, calm, calm, 3]);
    await sealAndCount(second, voting, ...tellers);
    await second.step('publish-result', {});

    const page = await openScreen(second, second.chair, '/result');
    await page.getByRole('heading', { name: `表决有效：选中${GREEN}` }).waitFor();
    expect(await page.locator('.ranking > li', { hasText: '都不同意' }).innerText()).toContain('1 人');
    expect(await page.getByRole('button', { name: '发起第二轮表决' }).count()).toBe(0);
    await inspect(page, 'offers-chosen');
    await verifyBundle(page);
  });
});
