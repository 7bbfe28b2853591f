/** Tests the choices that have legal consequences: an item's kind, the candidates' order and the community's place. */
import type { Schema } from '../../src/base/asked.ts';
import { confirmWarnings, inspect, sitDown } from './desk.ts';
import { expect, SPRING, test } from './fixtures.ts';
import { idNumber, OWNERS, Stage } from './stage.ts';

/** The items of article 278 of the Civil Code, in its order. Items 6 to 8 need three quarters. */
const ARTICLE_278 = [
  { name: /^业主大会议事规则/, subject: 'rules_of_procedure', majority: 'ordinary' },
  { name: /^管理规约/, subject: 'management_rules', majority: 'ordinary' },
  { name: /^选举业主委员会/, subject: 'committee', majority: 'ordinary' },
  { name: /^选聘、续聘或解聘/, subject: 'property_company', majority: 'ordinary' },
  { name: /^使用维修资金/, subject: 'use_of_fund', majority: 'ordinary' },
  { name: /^筹集维修资金/, subject: 'raising_of_fund', majority: 'special' },
  { name: /^改建、重建/, subject: 'rebuilding', majority: 'special' },
  { name: /^改变公共部分的用途/, subject: 'common_parts', majority: 'special' },
  { name: /^别的大事/, subject: 'other_major', majority: 'ordinary' },
];
const MISCLASSIFIED = { type: 'matter', subject: 'use_of_fund', title: '是否补交专项维修资金' };

const screenOf = (stage: Stage, screen: string): string => `/c/${stage.community}/p/${stage.poll}/${screen}`;
const readItems = async (stage: Stage): Promise<Schema<'Poll'>['items']> =>
  (await stage.chair.ok<Schema<'Poll'>>('GET', stage.path)).items;

test.use({ serveOptions: SPRING });

test('each of the nine kinds can be chosen and gets its majority, whatever the question says', async ({
  browser,
  program,
}) => {
  const stage = await Stage.new(program, [], [MISCLASSIFIED]);
  const { page, complaints, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'items/edit'));
  await page.getByRole('button', { name: '删掉' }).click();

  for (const [index, { name, majority }] of ARTICLE_278.entries()) {
    await page.getByRole('button', { name: '加一项' }).click();
    const kind = page.getByRole('button', { name });
    expect(await kind.innerText()).toMatch(majority === 'special' ? /例：.*要四分之三/ : /例：.*要过半数/);
    await kind.click();
    await page
      .getByLabel('选票上怎么问')
      .nth(index)
      .fill(`是否用维修资金改建 ${index + 1} 号车棚`);
  }
  await page.getByRole('button', { name: '保存' }).click();
  await page.waitForURL(/\/items$/);

  expect(await readItems(stage)).toMatchObject(
    ARTICLE_278.map(({ subject, majority }) => (subject === 'committee' ? { type: subject } : { subject, majority })),
  );
  await page.getByText('都超过一半同意，这位候选人才能当选').waitFor();
  expect(complaints).toEqual([]);
  await close();
});

test('the kind of a saved item can be corrected', async ({ browser, program }) => {
  const stage = await Stage.new(program, [], [MISCLASSIFIED]);
  const { page, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'items/edit'));

  await page.getByRole('button', { name: '改类别' }).click();
  await page.getByRole('radio', { name: /^筹集维修资金/ }).check();
  await inspect(page, 'item-kinds');
  await page.getByRole('button', { name: '保存' }).click();
  await page.waitForURL(/\/items$/);

  expect(await readItems(stage)).toMatchObject([{ title: MISCLASSIFIED.title, majority: 'special' }]);
  await close();
});

test('only a Latin name can be moved, and only moving it needs a reason', async ({ browser, program }) => {
  const stage = await Stage.new(program);
  stage.moreFlats = `3,2,901,80.00,David Lee,${idNumber(90)},13900000090\n`;
  await stage.publishRoll();
  await stage.step('open-nomination', { override_reason: '街道同意' });
  await stage.nominate(['901', 'David Lee', '13900000090']);
  for (const owner of OWNERS.slice(0, 2)) await stage.nominate(owner);

  const { page, close } = await sitDown(browser, program, stage.chair, screenOf(stage, 'candidates/publish'));
  const reason = page.getByLabel('这样排的理由');
  await page.getByText('调整顺序').click();
  await page.locator('.standing li').nth(2).getByText('David Lee').waitFor();
  expect(await page.getByRole('button', { name: /^上移/ }).count()).toBe(1);
  expect(await reason.count()).toBe(0);

  await page.getByRole('button', { name: '上移 David Lee' }).click();
  await reason.fill('按中文姓氏排');
  await confirmWarnings(page);
  await page.getByRole('button', { name: '公布这 3 位候选人' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  const published = await program.ok<Schema<'CandidateList'>>('GET', `/api/v1/public/polls/${stage.poll}/candidates`);
  expect([published.candidates[1]?.name, published.reason]).toEqual(['David Lee', '按中文姓氏排']);
  await close();
});

test('an unsupported place stays selected and blocks the first step', async ({ browser, program }) => {
  const stage = await Stage.new(program, [], [MISCLASSIFIED], 'national');
  await stage.importRoll();
  const { page, close } = await sitDown(browser, program, stage.chair, `/c/${stage.community}/settings`);
  const place = page.getByLabel('按哪里的规定？');

  await place.selectOption('sichuan');
  await page.getByRole('button', { name: '保存' }).first().click();
  await page.getByText('已经保存').waitFor();
  await page.reload();
  await expect(place).toHaveValue('sichuan');

  await page.goto(`${program.url}/desk#/c/${stage.community}/p/${stage.poll}`);
  await page.getByText('这个小区用的不是当地的规定，不能正式表决').first().waitFor();
  await expect(page.getByRole('button', { name: '公布业主名册', exact: true })).toBeHidden();
  await close();
});
