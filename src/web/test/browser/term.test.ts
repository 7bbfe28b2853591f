/**
 * Tests a committee's term, including the handover, an alternate replacing a member who sold their flat, a recall and a
 * by-election.
 */
import type { Locator, Page } from '@playwright/test';
import { goTo, inspect, open, sitDown } from './desk.ts';
import { Estate, OWNERS } from './estate.ts';
import { ENGINES, expect, SPRING, test } from './fixtures.ts';
import { axeViolations, shoot } from './site.ts';
import { idNumber } from './stage.ts';

const [DIRECTOR = '', DEPUTY = '', SELLER = '', FOURTH = '', FIFTH = '', ALTERNATE = ''] = OWNERS.map(
  ({ name }) => name,
);

const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true }).last();
const rowOf = (page: Page, name: string): Locator =>
  page.getByRole('list', { name: '席位' }).getByRole('listitem').filter({ hasText: name });

const taskOf = (page: Page, title: string): Locator => page.locator('.tasks > li').filter({ hasText: title });

/** Reopens the screen and expands its task list. */
async function showAllTasks(page: Page): Promise<void> {
  await page.reload();
  await page.locator('.tasks > li').first().waitFor();
  const more = page.getByRole('button', { name: /^还有 \d+ 件$/ });
  if ((await more.count()) > 0) await more.click();
}

async function chooseInMenu(page: Page, name: string): Promise<void> {
  await button(page, '分工、罢免、换届').click();
  await button(page.locator('.term-menu'), name).click();
}

async function submit(page: Page, name: string): Promise<void> {
  await button(page.getByRole('dialog'), name).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

async function enterCommittee(page: Page): Promise<void> {
  await goTo(page, '小区事务', '业委会');
  await button(page, '登记业委会').click();
  const fields = {
    任期的第一天: '2026-02-28',
    任期的最后一天: '2031-02-28',
    主任: DIRECTOR,
    副主任: DEPUTY,
    其他委员: `${SELLER} ${FOURTH}、${FIFTH}`,
    '候补委员（按递补顺序）': ALTERNATE,
  };
  for (const [label, text] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(text);
  await inspect(page, 'term-enter');
  await submit(page, '登记并公告');
}

async function makeLink(page: Page, name: string): Promise<string> {
  await button(rowOf(page, name), '邀请').click();
  await button(page, '生成链接').click();
  const link = /http\S+/.exec(await page.getByLabel('要发的话').inputValue())?.[0] ?? '';
  await submit(page, '发好了');
  return link;
}

test.use({ serveOptions: SPRING });

test("a committee's poll starts as paper-only if phones cannot reach the service", async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram({ options: [...SPRING, '--test-without', 'sms,public-url'] });
  const estate = await Estate.create(program, { rules: 'national' });
  const { page } = await sitDown(browser, program, estate.chair);
  await enterCommittee(page);

  await chooseInMenu(page, '发起换届');
  await submit(page, '建好草稿');

  await expect(page.locator('.card', { hasText: '业主怎么投票' })).toContainText('这次只用纸质选票：');
});

test('no menu item refuses a member who faces recall', async ({ browser, program }) => {
  const estate = await Estate.create(program, { rules: 'national' });
  const group = await sitDown(browser, program, estate.chair);
  await enterCommittee(group.page);
  const director = await program.accepts(await makeLink(group.page, DIRECTOR));
  await chooseInMenu(group.page, '发起罢免');
  await group.page.getByRole('checkbox', { name: DIRECTOR }).check();
  await submit(group.page, '建好草稿');
  await group.page.waitForURL(/items$/);

  const { page } = await sitDown(browser, program, director, new URL(group.page.url()).hash.slice(1));
  await page.getByText(`是否罢免${DIRECTOR}`).first().waitFor();

  // A set's iterator also visits what is added on the way.
  const screens = new Set([page.url()]);
  const refusing: string[] = [];
  for (const screen of screens) {
    await page.goto('about:blank');
    await page.goto(screen, { waitUntil: 'networkidle' });
    if ((await page.locator('main').getByRole('alert').count()) > 0) refusing.push(screen);

    for (const link of await page.locator('nav a[href*="/p/"], .menu a[href*="/p/"]').all())
      screens.add(new URL((await link.getAttribute('href')) ?? '', screen).href);
  }
  expect([...screens]).toContainEqual(expect.stringMatching(/\/homes$/));
  expect(refusing).toEqual([]);
});

for (const engine of ENGINES) {
  test(`an alternate replaces a committee member who sells their flat (${engine})`, async ({
    browser,
    startProgram,
  }) => {
    const program = await startProgram({ engine });
    const estate = await Estate.create(program, { rules: 'jilin-changchun' });
    const group = await sitDown(browser, program, estate.chair);
    await enterCommittee(group.page);
    const director = await program.accepts(await makeLink(group.page, DIRECTOR));
    const seller = await program.accepts(await makeLink(group.page, SELLER));

    // The next roll lists the buyer, and spells another member's name differently.
    const changed = { [SELLER]: { name: '欧阳春', idNumber: idNumber(99) }, [FOURTH]: { name: `${FOURTH}华` } };
    await estate.importRoll(OWNERS.map((owner) => ({ ...owner, ...changed[owner.name] })));
    expect((await seller.ask('GET', estate.path)).status).toBe(404);

    // The preparatory group's leader sees a warning, prints the handover form, and then sees who took over.
    await chooseInMenu(group.page, '完成交接');
    await group.page.getByRole('dialog').getByText('您就看不到名册').waitFor();
    await shoot(group.page, 'desk-term-hand-over');
    await button(group.page, '打印交接单').click();
    await group.page.locator('.sheet-paper').getByText(`本届业主委员会（${DIRECTOR}）`).waitFor();
    await shoot(group.page, 'desk-term-hand-over-sheet');
    await button(group.page, '关闭').click();
    await submit(group.page, '完成交接');
    await group.page.getByText(`交给${DIRECTOR}`).waitFor();
    await group.page.goto(`${program.url}/desk#/c/${estate.community}/roll`);
    await group.page.reload();
    await group.page.getByRole('heading', { name: '交接完成了，谢谢您' }).waitFor();
    await shoot(group.page, 'desk-term-thanks');
    expect((await estate.chair.ask('GET', estate.path)).status).toBe(404);

    const { page, complaints, close } = await sitDown(browser, program, director, `/c/${estate.community}/term`);
    await page.getByRole('heading', { name: '5 个席位，4 人在任' }).waitFor();
    expect(await page.locator('.person-menu').innerText()).toContain('主任');
    await showAllTasks(page);
    await taskOf(page, `收回${SELLER}保管的资料`).waitFor();
    expect([await rowOf(page, SELLER).getByRole('heading').innerText(), await rowOf(page, FOURTH).count()]).toEqual([
      '空缺',
      1,
    ]);
    await inspect(page, 'term-sold');
    // Today shows the same task, and its button opens the dialog directly.
    await page.getByRole('link', { name: /^今天/ }).first().click();
    await page.getByRole('link', { name: /^去递补/ }).click();
    await submit(page, '递补并公告');
    await page.getByRole('heading', { name: '5 个席位，5 人在任' }).waitFor();

    const owner = await open(
      browser,
      program,
      estate.page,
      await browser.newContext({ viewport: { width: 390, height: 800 }, locale: 'zh-CN' }),
    );
    await owner.page
      .getByRole('link', { name: /^业委会/ })
      .first()
      .click();
    await owner.page.getByText('委员的离任和补入').waitFor();
    await owner.page.locator('.faces').getByText(ALTERNATE).waitFor();
    expect(await owner.page.locator('.faces').innerText()).not.toContain(SELLER);
    await shoot(owner.page, 'estate-committee');
    expect(await axeViolations(owner.page)).toEqual([]);
    await owner.page.getByRole('link', { name: `${SELLER} 离任` }).click();
    await owner.page.getByText(`${SELLER}自2026年3月2日起不再是本小区业主`).waitFor();

    // Editing the draft of a recall does not change its type.
    await chooseInMenu(page, '发起罢免');
    await page.getByLabel(DEPUTY).check();
    await inspect(page, 'term-recall');
    await submit(page, '建好草稿');
    await page.getByText(`是否罢免${DEPUTY}的业主委员会委员职务`).first().waitFor();
    await page.goto(`${page.url()}/edit`);
    await page.locator('.question textarea').fill('一年内缺席会议过半。');
    await shoot(page, 'desk-term-recall-draft');
    await page.locator('form button[type=submit]').click();
    await page.waitForURL(/items$/);
    await page.getByText(`是否罢免${DEPUTY}的业主委员会委员职务`).first().waitFor();

    await goTo(page, '小区事务', '业委会');
    await button(rowOf(page, FIFTH), '登记离任').click();
    await page.getByLabel('卖房').check();
    const sentence = `${FIFTH}自2026年3月2日起不再是本小区业主，资格终止。`;
    // The dialog does not mention revoking a role if the member has no known account.
    const explanation = await page.getByRole('dialog').innerText();
    expect(explanation).toContain(sentence);
    expect(explanation).not.toContain('随即取消');
    await shoot(page, 'desk-term-leave');
    await submit(page, '登记并公告');
    await button(page, '打印公告').click();
    await page.locator('.sheet-paper').getByText(sentence).waitFor();
    await button(page, '关闭').click();

    // This is the only sale that the roll does not reflect yet.
    await showAllTasks(page);
    await taskOf(page, '补选委员').waitFor();
    await inspect(page, 'term-left');

    await taskOf(page, '改成新业主').getByRole('link').click();
    await page.getByText('更正名册上的这一户').click();
    await page.getByLabel('业主，一行一位').fill('王女士');
    await page.getByLabel('依据').fill('不动产权证');
    await button(page, '更正').click();

    // A confirmation is only for the name that was refused.
    const confirmation = page.getByRole('checkbox', { name: '已经对着证件核对过，确实如此' });
    await confirmation.check();
    await page.getByLabel('业主，一行一位').fill('上官云');
    await confirmation.waitFor({ state: 'detached' });
    await button(page, '更正').click();
    await page
      .getByRole('dialog')
      .getByText(/^\S+会从这一户去掉/)
      .waitFor();
    await button(page, '仍然更正').click();
    await page.getByRole('heading', { name: /201 上/ }).waitFor();

    // The buyer's number is entered, and removed again.
    await page.getByRole('button', { name: '核对身份' }).click();
    const phoneDialog = page.getByRole('dialog');
    for (const removes of [false, true]) {
      await page.getByRole('button', { name: '改手机号' }).click();
      await (removes
        ? phoneDialog.getByRole('checkbox', { name: /19900010002/ }).check()
        : phoneDialog.getByLabel('新的手机号').fill('199 0001 0002'));
      await phoneDialog.getByLabel('依据').fill('本人申请');
      await phoneDialog.getByRole('button', { name: '保存' }).click();
      await page.getByRole('link', { name: '19900010002' }).waitFor({ state: removes ? 'detached' : 'visible' });
    }

    await goTo(page, '小区事务', '业委会');
    await rowOf(page, DIRECTOR).waitFor();
    await showAllTasks(page);

    await button(taskOf(page, '补选委员'), '发起补选').click();
    await page.getByRole('dialog').getByText('补选要由全体业主投票').waitFor();
    expect(await page.getByText('改成新业主').count()).toBe(0);
    await shoot(page, 'desk-term-by-election');
    await submit(page, '建好草稿');
    await page.waitForURL(/items$/);
    await page.getByText('补选业主委员会委员', { exact: false }).last().waitFor();
    // This community is in Changchun.
    await page.getByText('这次只用纸质选票，记名投票').waitFor();
    await page.getByRole('link', { name: /^今天/ }).first().click();
    await page.locator('.tasks > li').first().waitFor();
    await shoot(page, 'desk-term-today');
    expect([...group.complaints, ...complaints, ...owner.complaints]).toEqual([]);
    await Promise.all([group.close(), close(), owner.close()]);

    // Overdue tasks remain on the screen that Today and the office's overview link to.
    await program.wait(10 * 86_400);
    const later = await sitDown(browser, program, director, `/c/${estate.community}/term`);
    await taskOf(later.page, `收回${SELLER}保管的资料`)
      .getByText(/已逾期/)
      .waitFor();
    await later.close();
  });
}

for (const engine of ENGINES) {
  test(`a wrong year can be corrected, and a term entered by the subdistrict office needs a second approver (${engine})`, async ({
    browser,
    startProgram,
  }) => {
    const program = await startProgram({ engine });
    const estate = await Estate.create(program);
    const supervisor = await estate.operator.brings(estate.community, 'supervisor');
    const chair = await sitDown(browser, program, estate.chair, `/c/${estate.community}/term`);
    const { page } = chair;
    await button(page, '登记业委会').click();
    const fields = {
      任期的第一天: '2024-02-28',
      任期的最后一天: '2026-02-28',
      主任: DIRECTOR,
      其他委员: `${DEPUTY}、${SELLER}`,
    };
    for (const [label, text] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(text);
    await page.getByLabel('年份没有错').check();
    await inspect(page, 'term-past-end');
    await submit(page, '登记并公告');
    await button(page, '更正任期').click();
    await page.getByLabel('任期的最后一天', { exact: true }).fill('2029-02-28');
    await submit(page, '保存并公告');
    await button(page, '更正任期').waitFor({ state: 'detached' });

    const body = {
      starts_on: '2026-03-01',
      ends_on: '2031-02-28',
      seats: 1,
      members: [{ name: FOURTH, office: 'director' }],
    };
    expect((await supervisor.ask('POST', `${estate.path}/terms`, { body })).status).toBe(202);
    await page.reload();
    await page.getByText('还没有生效，等您确认').waitFor();
    await inspect(page, 'term-proposal');
    await button(page, '不同意').click();
    await submit(page, '不同意');
    await page.getByText('还没有生效，等您确认').waitFor({ state: 'detached' });

    // The operator, who cannot read the term, stands in for a chair who does not answer.
    await supervisor.ask('POST', `${estate.path}/terms`, { body });
    const operator = await sitDown(browser, program, estate.operator);
    await operator.page.getByRole('link', { name: /^去确认/ }).click();
    await button(operator.page, '确认属实').click();
    await operator.page.getByRole('dialog').getByText(`主任：${FOURTH}`).waitFor();
    await shoot(operator.page, 'desk-term-confirm');
    await submit(operator.page, '确认属实');
    await operator.page.getByText('现在没有等待确认的变动').waitFor();
    await page.reload();
    await rowOf(page, FOURTH).waitFor();
    expect([...chair.complaints, ...operator.complaints]).toEqual([]);
    await Promise.all([chair.close(), operator.close()]);
  });
}
