/** From the open vote to its summary at the desk: two tellers with a scanner and the number keys, and the chair. Each test goes on from the last. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Schema } from '../../src/base/asked.ts';
import { inspect, open, sitDown, type Clerk } from './desk.ts';
import { Program, type Person } from './program.ts';
import { launch, shoot } from './site.ts';
import { OWNERS, Stage } from './stage.ts';
import { main } from './voter.ts';
import { PHOTO, Voting } from './voting.ts';

let browser: Browser;
let program: Program;
let stage: Stage;
let voting: Voting;
let first: Person;
let second: Person;
let latest: string;
/** As printed, in the order of the voters. */
let serials: string[];
let areas: string[];
const clerks: Clerk[] = [];

beforeAll(async () => {
  [browser, program] = await Promise.all([launch(), Program.start()]);
  stage = await Stage.new(program);
  await stage.toAnnouncement();
  voting = new Voting(stage, browser);
  const { meeting } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  latest = new Date(Date.parse(meeting?.closes ?? '') + 3 * 86_400_000).toISOString();
  await voting.prepare({ extend_until: latest });
  await voting.opens();
  await stage.chair.signIn();
  [first, second] = [await stage.chair.brings(stage.community, 'teller'), await stage.chair.brings(stage.community, 'teller')];
  for (const teller of [first, second]) {
    const { id } = await teller.ok<{ id: string }>('GET', '/api/v1/me');
    await stage.chair.ok('PUT', `${stage.path}/staff/${id}/roles/teller`);
  }
  await voting.vote(1, [[0, 1, 1, 1, 1, 1, 0], [1, 0, 0], [0, 1, 0]]);
});
afterAll(async () => {
  await browser.close();
  voting.close();
  program.stop();
});

/** Somebody signs in and follows a link of the first screen. */
async function goesTo(person: Person, link: string): Promise<Page> {
  const clerk = await sitDown(browser, program, person);
  clerks.push(clerk);
  await clerk.page.getByRole('link', { name: link, exact: true }).click();
  return clerk.page;
}

/** As a scanner and the number keys do it: wherever the cursor is, without waiting for an answer. */
const types = (page: Page, texts: readonly string[]): Promise<void> => page.keyboard.type(`${texts.join('\n')}\n`);
const presses = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).last().click();

it('the chair sees what is missing and where, and extends the voting', async () => {
  const page = await goesTo(stage.chair, '投票情况');
  await page.getByRole('heading', { name: /^还差 5 人、/ }).waitFor();
  expect(await page.getByRole('rowheader', { name: /先去/ }).innerText()).toContain('3栋2单元');
  await inspect(page, 'turnout');
  await presses(page, '延长投票');
  const day = page.getByRole('dialog').locator('input');
  await day.fill(new Date(Date.parse(await day.inputValue()) + 2 * 86_400_000).toISOString().slice(0, 10));
  await presses(page, '延长投票');
  await page.getByText('已经延长。').waitFor();
});

it('a member notes a delivery, finds it in the list, and takes it back', async () => {
  const page = await goesTo(stage.members[0] as Person, '票单送达');
  await page.getByText('共 8 条').waitFor();
  await page.getByLabel('票单编号').fill(voting.slip(2).slice(-8));
  await presses(page, '记下已送达');
  await page.getByText('票单已送达：3-2-102 王**').waitFor();
  await page.getByText('共 7 条').waitFor();
  await inspect(page, 'deliveries');
  const [saved] = await Promise.all([page.waitForEvent('download'), presses(page, '存为 Excel')]);
  expect(await saved.failure()).toBeNull();
  await page.getByRole('button', { name: /撤销/ }).click();
  await page.getByText('共 8 条').waitFor();
});

it('a candidate who is struck off is named on the road, with what was typed as text', async () => {
  await stage.chair.ok('POST', `${stage.path}/candidates/5/strike`, { body: { cause: 'ineligible', name: '赵志强', reason: '<i>已经卖房</i>' } });
  const page = await goesTo(stage.chair, '进度');
  await page.getByRole('heading', { name: '候选人有变动' }).waitFor();
  expect(await page.locator('main').innerText()).toContain('<i>');
});

it('an owner in New York is told whose time and language the public page has', async () => {
  const context = await browser.newContext({ locale: 'en-US', timezoneId: 'America/New_York' });
  const { page, close } = await open(browser, program, `/p/${stage.poll}#/calendar`, context);
  await page.getByText('All times on this page are Beijing time.').waitFor();
  await page.getByText('in the Chinese original').waitFor();
  await close();
});

it('a teller confirms an owner who shows a document', async () => {
  const link = new URL(voting.slip(OWNERS.length));
  const owner = await open(browser, program, link.pathname + link.hash);
  await main(owner.page).click();
  await owner.page.getByRole('button', { name: /收不到/ }).click();
  const numbers = owner.page.locator('dd.keep');
  await numbers.last().waitFor();
  const [serial = '', pairing = ''] = await numbers.allInnerTexts();
  const page = await goesTo(first, '当面核验');
  await page.getByLabel('票单编号').fill(serial);
  await page.getByLabel('确认码').fill(pairing);
  await presses(page, '证件看过了，确认是本人');
  await page.getByText('业主的手机会自动继续').waitFor();
  await inspect(page, 'witness');
  await owner.page.getByText('确认码').waitFor({ state: 'detached', timeout: 30_000 });
  await owner.close();
});

it('a teller prints a stair, one paper again, and hands them out', async () => {
  const page = await goesTo(first, '印发纸质票');
  const printed = async (button: string): Promise<string[]> => {
    await presses(page, button);
    await page.locator('.serial').first().waitFor();
    areas ??= (await page.locator('.label + .mark span').allInnerTexts()).map((text) => text.replace(/[^\d.]/g, ''));
    const found = await page.locator('.serial').allInnerTexts();
    await presses(page, '关闭');
    return found;
  };
  serials = await printed('印发 3栋2单元');
  expect(serials).toHaveLength(OWNERS.length);
  expect(await printed('印发 3栋2单元')).toEqual(serials);
  expect(await printed('重印这一张')).toHaveLength(1);
  await inspect(page, 'papers');
  await page.getByRole('link', { name: '收票台' }).click();
  await page.getByLabel('现在登记').selectOption({ label: '交给业主的票' });
  await types(page, serials);
  await page.locator('.verdict', { hasText: serials.at(-1) ?? '' }).getByText('已交给业主').waitFor();
});

it('the other takes envelopes in, and a lost answer neither loses nor doubles one', async () => {
  const page = await goesTo(second, '收票台');
  const verdict = page.locator('.verdict strong');
  await page.getByLabel(/扫信封/).waitFor();
  await types(page, serials.slice(0, 1));
  await verdict.getByText('重复').waitFor();
  await page.getByLabel('下一个信封').selectOption('unsigned');
  await types(page, serials.slice(1, 6));
  await page.getByText('收回 6 = 有效 4 + 作废 1 + 重复 1').waitFor();
  await page.route('**/papers/return', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await types(page, serials.slice(6, 7));
  await page.getByText('还没有登记上').waitFor();
  await page.reload();
  await presses(page, '再试一次');
  await verdict.getByText('已收回').waitFor();
  await page.getByText('收回 7 = 有效 5 + 作废 1 + 重复 1').waitFor();
  await page.getByLabel(/扫信封/).focus();
  await types(page, serials.slice(6, 7));
  await verdict.getByText('登记过了').waitFor();
  await inspect(page, 'envelopes');
});

it('two tellers count apart, learn where they differ, and seal the sheet', async () => {
  await voting.end(latest);
  const counts = async (teller: Person, last: string): Promise<Page> => {
    const page = await goesTo(teller, '纸质票等您计票');
    for (const [pile, number] of Object.entries({ 有效: '5', 作废: '1', 重复: '1' })) await page.getByLabel(pile, { exact: true }).fill(number);
    await page.getByLabel('面积（㎡）').focus();
    await types(page, [areas[2] ?? '', '123456']);
    await page.getByText('选的人太多').waitFor();
    if (teller === first) await inspect(page, 'count');
    await types(page, ['-', '1', '0', ...areas.slice(3, 6).flatMap((area) => [area, '12345', '1', '2']), areas[6] ?? '', '1.2.6', last, '3']);
    await page.getByText('5 张都录完了').waitFor();
    await presses(page, '交上我的计票');
    return page;
  };
  const one = await counts(first, '2');
  await one.getByText('待第二人录入').waitFor();
  const other = await counts(second, '1');
  await other.getByText('两个人录的不一样').waitFor();
  expect(await other.locator('.warn li').allInnerTexts()).toEqual(['是否选聘绿园物业服务有限公司 · 同意', '是否选聘绿园物业服务有限公司 · 反对']);
  await other.getByText('已录的票').click();
  await presses(other, '改 5');
  await types(other, ['', '', '2', '']);
  await presses(other, '交上我的计票');
  await other.getByText('待第二人录入').waitFor();

  // The first one hands in the same again, this time as totals, without the zeros.
  await presses(one, '看看好了没有');
  await one.getByText('两个人录的不一样').waitFor();
  const totals = (await one.locator('.totals tbody td').allInnerTexts()).map((text) => text.replace(/[^\d.]/g, ''));
  await one.getByLabel('已经加好了，只填合计').check();
  for (const [index, text] of totals.entries()) if (Number(text) > 0) await one.locator('.totals input').nth(index).fill(text);
  await inspect(one, 'totals');
  await presses(one, '交上我的计票');
  await presses(one, '打印计票表');
  await presses(one, '关闭');
  expect(await one.evaluate(() => Object.keys(sessionStorage).filter((key) => key.includes('count/')))).toEqual([]);
  await one.getByLabel(/上传签好字的/).setInputFiles({ name: 'sheet.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') });
  await one.getByText('已经上传').waitFor();
  await presses(other, '看看好了没有');
  await presses(other, '看上传的计票表');
  await inspect(other, 'seal');
  await presses(other, '看过了，封存');
  await other.getByText('计票表已封存').waitFor();
});

it('the summary has the electronic and the paper ballots', async () => {
  await voting.count();
  const page = await goesTo(stage.chair, '结果');
  const row = page.getByRole('region', { name: /绿园物业/ }).getByRole('row', { name: /^同意/ });
  await row.waitFor();
  const [people, share, area] = await row.getByRole('cell').allInnerTexts();
  const centi = (text = ''): number => Number(text.replace(/\D/g, ''));
  expect([people, share, centi(area)]).toEqual(['5', '83.33%', [0, 2, 3, 4, 5].reduce((sum, voter) => sum + centi(areas[voter]), 0)]);
  await inspect(page, 'result');
  await presses(page, '打印汇总表');
  await page.locator('.sheet-paper').getByText('湖光示范小区').waitFor();
  await shoot(page, 'desk-summary');
  expect(clerks.flatMap(({ complaints, outside }) => [...complaints, ...outside])).toEqual([]);
});
