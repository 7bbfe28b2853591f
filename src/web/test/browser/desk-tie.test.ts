/** Tests how the chair proceeds when an election ends in a tie for the last seat, or elects nobody. */
import type { Browser, Page } from '@playwright/test';
import { inspect, sitDown } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import type { Program } from './program.ts';
import { OWNERS, Stage } from './stage.ts';
import { appointTellers, handOutPapers } from './tellers.ts';
import { PHOTO, Voting } from './voting.ts';

/** Eight owners vote on paper. `favours` has the votes of each candidate. */
async function publishElection(program: Program, rule: string, favours = [7, 7, 6, 6, 5, 5]): Promise<Stage> {
  const stage = await Stage.new(
    program,
    [{ key: 'tie', value: rule, basis: 'S', source: '议事规则' }],
    [{ type: 'committee', title: '选举业主委员会委员', scope: 'whole', seats: 5, alternates: 1 }],
    'national',
  );
  await stage.toAnnouncement();

  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.open();

  const [one, other] = await appointTellers(stage);
  const papers = await handOutPapers(stage, one, OWNERS.length);
  for (const { serial } of papers)
    await other.ok('POST', `${stage.path}/papers/return`, { body: { serial, envelope: 'sound' } });
  await voting.end();

  const votes = (people: number) => ({
    people,
    area: papers.slice(0, people).reduce((sum, { area }) => sum + area, 0),
  });
  const body = {
    pile: { valid: 8, void: 0, duplicate: 0, unused: 0 },
    questions: [{ options: favours.map(votes), valid: votes(8), blank: votes(0), invalid: votes(0) }],
  };
  for (const teller of [one, other]) {
    await teller.signIn();
    await teller.ok('POST', `${stage.path}/papers/tally`, { body });
  }

  await other.ok('POST', `${stage.path}/papers/seal`, {
    body: await one.ok('PUT', `${stage.path}/papers/scan`, { raw: Buffer.from(PHOTO, 'base64') }),
  });
  await voting.count();
  await stage.step('publish-result', {});
  return stage;
}

const showResult = async (browser: Browser, { program, chair, community, poll }: Stage): Promise<Page> =>
  (await sitDown(browser, program, chair, `/c/${community}/p/${poll}/result`)).page;
const pressButton = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

test('a drawing of lots is announced and held, and its winner is listed as elected', async ({ browser, program }) => {
  const stage = await publishElection(program, 'lot');
  const before = await showResult(browser, stage);
  await pressButton(before, '公告抽签');
  await pressButton(before, '公告抽签');
  await before.locator('#tie-lot').waitFor();
  await stage.program.wait(5 * 86_400);
  const page = await showResult(browser, stage);
  await pressButton(page, '填号码，排出顺序');
  for (const field of await page.getByRole('dialog').getByRole('textbox').all())
    await field.fill('03 08 11 19 25 31 + 07');
  await pressButton(page, '填号码，排出顺序');
  const winner = await page.locator('#tie-lot ~ p b span').innerText();
  await page.locator('.ranking > li', { hasText: winner }).getByText('抽签当选').waitFor();
  await page.getByRole('heading', { name: '表决有效：5 人当选' }).waitFor();
  await inspect(page, 'tie');
  await pressButton(page, '打印结果海报');
  await page.locator('.figures article', { hasText: winner }).getByText('抽签当选').waitFor();
  expect((await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  await pressButton(page, '关闭');
  await page.locator('.tabs').getByRole('link', { name: /^备案/ }).click();
  await pressButton(page, '打印当选名单');
  expect(await page.getByRole('row', { name: /^委员（抽签）/ }).innerText()).toContain(winner);
});

test('once a revote has been created, the result links to it', async ({ browser, program }) => {
  const page = await showResult(browser, await publishElection(program, 'revote'));
  await pressButton(page, '发起再次表决');
  await pressButton(page, '发起再次表决');
  await page.getByRole('button', { name: /公布业主名册/ }).waitFor();
  const { hash } = new URL(page.url());
  await page.goBack();
  expect(await page.getByRole('link', { name: '去再次表决' }).getAttribute('href')).toContain(hash);
});

test('an election without a winner needs no filing, and can be repeated from the Today screen', async ({
  browser,
  program,
}) => {
  const stage = await publishElection(program, 'lot', [7, 2, 2, 2, 1, 1]);
  const page = await showResult(browser, stage);
  await page.locator('.tabs').getByRole('link', { name: /^备案/ }).click();
  await page.getByRole('heading', { name: '没有形成决定，不用备案' }).waitFor();
  expect(await page.getByText('当选名单').count()).toBe(0);

  await page.getByRole('link', { name: /^今天/ }).first().click();
  await page.getByRole('link', { name: /^去重新选举/ }).click();
  await inspect(page, 'elected-nobody');
  await pressButton(page, '新建一次选举');
  await page.getByText('新的表决已经建好').waitFor();
  // The new poll has replaced the failed one.
  await page.getByRole('link', { name: /^今天/ }).first().click();
  await page.getByRole('button', { name: /（第2次）/ }).waitFor();
  await page.locator('.road-card').waitFor();
  expect(await page.getByText('请重新选举').count()).toBe(0);

  await page.goto(`${stage.program.url}/p/${stage.poll}#/calendar`);
  await page.getByRole('heading', { name: '每一步' }).waitFor();
  expect(await page.getByText('备案期限').count()).toBe(0);
});
