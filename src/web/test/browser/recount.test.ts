/**
 * Two tellers swap two candidates' rows on the tally sheet. An owner objects, and the result is corrected and later
 * annulled by a court.
 */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { confirmWarnings, inspect, open, sitDown, type Clerk } from './desk.ts';
import { expect, onTestFinished, SPRING, test } from './fixtures.ts';
import { countTwice, sealSheet } from './paper-count.ts';
import type { Person } from './program.ts';
import { shoot } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { findLink, pressButton, SCAN } from './story.ts';
import { handOutPapers } from './tellers.ts';
import { Voting } from './voting.ts';

async function submitProposal(page: Page, reason: string): Promise<void> {
  await page.getByLabel('理由').fill(reason);
  await pressButton(page, '提出，请另一人确认');
  await page.getByRole('button', { name: '撤回提议' }).waitFor();
}

async function confirmProposal(page: Page): Promise<void> {
  await pressButton(page, '确认这个决定');
  await page.getByRole('dialog').getByRole('button', { name: '确认这个决定' }).click();
  await page.getByText('处理决定已经确认').waitFor();
}

test('a miscounted result is corrected, and later annulled by a court', { tag: '@core' }, async ({
  browser,
  startProgram,
}) => {
  const clerks: Clerk[] = [];

  async function invite(inviter: Person, role: string, name: string): Promise<Person> {
    const { link } = await inviter.ok<{ link: string }>('POST', `/api/v1/communities/${stage.community}/invitations`, {
      body: { role },
    });
    return program.accepts(link, { name });
  }

  async function sealWrongSheet(): Promise<void> {
    const all = { people: papers.length, area: papers.reduce((sum, { area }) => sum + area, 0) };
    const none = { people: 0, area: 0 };
    const body = {
      pile: { valid: papers.length, void: 0, duplicate: 0, unused: 0 },
      questions: [{ options: [all, all, all, all, none, all], valid: all, blank: none, invalid: none }],
    };
    for (const teller of [first, second]) {
      await teller.signIn();
      await teller.ok('POST', `${stage.path}/papers/tally`, { body });
    }

    const { scan } = await first.ok<{ scan: string }>('PUT', `${stage.path}/papers/scan`, { raw: SCAN.buffer });
    await second.ok('POST', `${stage.path}/papers/seal`, { body: { scan } });
  }

  const program = await startProgram({ options: SPRING });
  const election = { type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 5, alternates: 0 };
  const stage = await Stage.new(program, [], [election], 'national');
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  const first = await invite(stage.chair, 'teller', '刘敏');
  const second = await invite(stage.chair, 'teller', '陈志远');
  for (const { id } of [first, second]) await stage.chair.ok('PUT', `${stage.path}/staff/${id}/roles/teller`);

  await stage.toAnnouncement();
  await voting.open();
  for (const teller of [first, second]) await teller.signIn();
  const papers = await handOutPapers(stage, first, OWNERS.length);
  for (const { serial } of papers)
    await second.ok('POST', `${stage.path}/papers/return`, { body: { serial, envelope: 'sound' } });

  await voting.end();
  await sealWrongSheet();
  await voting.count();

  const { certified } = await program.ok<Schema<'PollResult'>>('GET', `/api/v1/public/polls/${stage.poll}/result`);
  // Everyone voted for the fifth candidate, but the sixth was credited with those votes.
  const [winner = '', loser = ''] = certified.items.flatMap(({ options }) => options.slice(4).map(({ name }) => name));

  async function closePages(): Promise<void> {
    const finished = clerks.splice(0);
    for (const { close } of finished) await close();
    expect(finished.flatMap(({ complaints, outside }) => [...complaints, ...outside])).toEqual([]);
  }

  /** Opens one of the poll's screens, or Today if none is given. */
  async function openAs(person: Person, screen?: string): Promise<Page> {
    const clerk = await sitDown(
      browser,
      program,
      person,
      screen ? `/c/${stage.community}/p/${stage.poll}/${screen}` : '/',
    );
    clerks.push(clerk);
    return clerk.page;
  }

  async function openPublicPage(part = ''): Promise<Page> {
    const clerk = await open(browser, program, `${stage.page}#/${part}`);
    clerks.push(clerk);
    return clerk.page;
  }

  await test.step('a clean result has a single line of disclosure, and needs no ruling', async () => {
    const chair = await openAs(stage.chair, 'result');
    await chair.getByRole('heading', { name: '表决有效：5 人当选' }).waitFor();
    await shoot(chair, 'result-clean');

    await pressButton(chair, '公布结果');
    const dialog = chair.getByRole('dialog');
    await dialog.locator('.paper').waitFor();
    await expect.poll(() => dialog.locator('.disclosure p').count()).toBe(1);
    await shoot(chair, 'result-publish');
    await confirmWarnings(chair);
    await dialog.getByRole('button', { name: '公布结果' }).click();
    await chair.getByText('已完成：公布结果').waitFor();
    await chair.getByRole('button', { name: /定稿$/ }).waitFor();

    await stage.chair.signIn();
    await voting.noticeHangs('result');
    await closePages();
  });

  await test.step('an owner objects, and the admitted miscount puts the result on hold', async () => {
    const owner = await openPublicPage('result');
    await owner.getByRole('link', { name: '对结果有异议' }).click();
    await owner.getByLabel('您的意见').fill(`我投了${winner}，结果却是零票。`);
    await owner.getByLabel('您的姓名').fill('孙红梅');
    await owner.getByLabel('您家的房号').fill('3-2-401');
    await owner.getByLabel('怎么联系您').fill('13900000007');
    await pressButton(owner, '提出异议');
    await owner.getByText('您的编号是').waitFor();

    const chair = await openAs(stage.chair, 'objections');
    await pressButton(chair, '看全文，答复');
    await chair.getByLabel('成立', { exact: true }).check();
    await chair.getByLabel('纸质选票数错了').check();
    await chair.getByLabel('提的是什么').fill('一位候选人的票数不对');
    await chair.getByLabel('答复和理由').fill('计票单上有两行抄反了。');
    await shoot(chair, 'miscount-answer');
    await pressButton(chair, '公开答复');
    await chair.getByRole('link', { name: '去处理' }).click();
    await chair.getByRole('heading', { name: '要两个人作出处理决定' }).waitFor();

    for (const page of [chair, await openPublicPage(), await openPublicPage('result')]) {
      await page.getByRole('heading', { name: '结果有疑问，暂不生效' }).waitFor();
      expect(await page.textContent('main')).not.toContain('表决有效');
    }
    await inspect(chair, 'ruling-needed');
    await closePages();
  });

  await test.step('the chair proposes a recount, and a teller confirms it', async () => {
    const chair = await openAs(stage.chair, 'result');
    await pressButton(chair, '提出处理决定');
    await chair.getByLabel('重新计票', { exact: true }).check();
    await chair.getByLabel('谁看过封条完好').fill('赵书记、周德海');
    await inspect(chair, 'ruling-form');
    await submitProposal(chair, '两行抄反了');
    expect(await chair.getByRole('button', { name: '确认这个决定' }).count()).toBe(0);
    await shoot(chair, 'ruling-proposed');

    const teller = await openAs(first);
    await findLink(teller, 'result').click();
    await confirmProposal(teller);
    await teller.getByRole('heading', { name: '正在重新计票，结果未定' }).waitFor();
    await closePages();
  });

  await test.step('the chair and a teller recount, and both results stay readable', async () => {
    const lines = papers.map(({ area }) => `${(area / 100).toFixed(2)} 1 2 3 4 5`);
    const chair = await openAs(stage.chair, 'result');
    await chair.getByRole('link', { name: '去重新计票' }).click();
    const teller = await openAs(first);
    await findLink(teller, 'count').click();
    await teller.getByText('重新计票至少要换一个人').waitFor();
    expect(await teller.locator('.count-entry').count()).toBe(0);
    await inspect(teller, 'recount-pair');
    await teller.getByRole('main').getByRole('button', { name: '王小明' }).first().click();
    await countTwice(chair, teller, lines);
    await sealSheet(chair, teller);

    const owner = await openPublicPage('result');
    await owner.getByRole('heading', { name: '已重新计票：5 人当选' }).waitFor();
    await owner.getByText('这是重新计票以后更正的结果').waitFor();
    await owner.getByText('签名已核对').waitFor();
    expect(await owner.locator('.ranking > li', { hasText: winner }).locator('.standing').innerText()).toBe('当选');
    expect(await owner.locator('.rulings').innerText()).toMatch(/王小明.*刘敏/);

    const original = owner.locator('details', { hasText: '已被取代' });
    await original.locator('summary').click();
    expect(await original.getByRole('row', { name: loser }).getByRole('cell').first().innerText()).toBe('8');
    await inspect(owner, 'result-corrected');
    await closePages();
  });

  await test.step('Today leads the chair to a notice of the corrected result', async () => {
    const chair = await openAs(stage.chair);
    await chair.locator('main a[href*="/notices/write/"][href*="result"]').first().click();
    await chair.getByRole('button', { name: /定稿$/ }).click();
    const notice = await chair.locator('.sheet-paper .notice', { hasText: '（更正）' }).first().innerText();
    await shoot(chair, 'notice-corrected');
    expect(notice).toContain('两行抄反了');
    expect(notice).toMatch(new RegExp(`${winner}得到 8 人[^。]*，当选`));

    const notices = await openAs(stage.chair, 'notices');
    // Both the posted notice and the unused draft that publishing opened are out of date.
    await expect.poll(() => notices.getByText('旧结果，后来更正或撤销过').count()).toBe(2);
    await closePages();
  });

  await test.step('an order is only a warning until the operator confirms it, and the election can then be repeated', async () => {
    const chair = await openAs(stage.chair, 'result');
    await chair.getByText('结果有错，或者办不下去？').click();
    await pressButton(chair, '提出处理决定');
    await chair.getByLabel('按法院或主管部门的文书撤销').check();
    await chair.getByRole('checkbox', { name: '选举业主委员会委员' }).check();
    await chair.getByLabel('哪个法院或部门').fill('朝阳区人民法院');
    await chair.getByLabel('文号').fill('（2026）民初1号');
    await submitProposal(chair, '法院判决撤销');
    await chair.getByLabel('上传文书').setInputFiles(SCAN);
    await chair.getByRole('heading', { name: '已重新计票，撤销文书待核实：5 人当选' }).waitFor();
    await shoot(chair, 'order-proposed');

    await confirmProposal(await openAs(await program.operator(), 'result'));

    const owner = await openPublicPage();
    await owner.getByRole('heading', { name: '表决结果已撤销' }).waitFor();
    expect(await owner.innerText('main')).not.toContain(winner);
    await shoot(owner, 'public-annulled');

    await chair.reload();
    await chair.getByText('签名已核对').waitFor();
    await shoot(chair, 'result-annulled');
    await chair.getByRole('link', { name: '去重新表决' }).click();
    await pressButton(chair, '新建一次选举');
    await chair.getByText('新的表决已经建好').waitFor();
    await closePages();
  });
});
