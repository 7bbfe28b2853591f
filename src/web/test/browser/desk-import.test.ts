/** Imports typical roll files, and checks that assumptions are reported and each question is asked only once. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { inspect, openTab, sitDown, type Clerk } from './desk.ts';
import { expect, test as base } from './fixtures.ts';
import { idNumber, Stage } from './stage.ts';

async function upload(
  { page }: Clerk,
  name: string,
  buffer = readFileSync(new URL(`../../../../tests/data/rolls/${name}`, import.meta.url)),
): Promise<void> {
  await openTab(page, '导入名册');
  await page.getByLabel('选择名册文件').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  await page.locator('.import-folds').waitFor();
}

const findTakeCard = (page: Page): Locator => page.locator('[aria-labelledby=take]');

async function useRoll(page: Page): Promise<void> {
  await page.getByRole('button', { name: '采用这份名册' }).click();
  await page.getByText(/业主名册第 \d 版/).waitFor();
}

const answerAll = ({ page }: Clerk, answer: RegExp | string): Promise<void> =>
  page
    .getByRole('group', { name: answer })
    .getByRole('button', { name: /^选这个/ })
    .click();

const test = base.extend<{ clerk: Clerk }>({
  clerk: async ({ browser, program }, use) => {
    const clerk = await sitDown(browser, program, (await Stage.new(program)).chair);
    await use(clerk);
    expect(clerk.complaints).toEqual([]);
  },
});

test('reports which area column it used and which worksheet it skipped', async ({ clerk }) => {
  await upload(clerk, 'area-columns-1.xlsx');
  await clerk.page.getByText('面积按“总面积”；另有“套内面积”，未采用。').waitFor();
  await upload(clerk, 'small.xls');
  expect(await clerk.page.locator('main .panel.warn').innerText()).toContain('“旧”是隐藏的');
  await inspect(clerk.page, 'import-notes');
});

test('adds a cellar to its flat when the user confirms it', async ({ clerk }) => {
  const { page } = clerk;
  await upload(clerk, 'area-of-annex-1.xlsx');
  await page.getByLabel(/地下室面积/).selectOption('area');
  await page.locator('details[open] button[type=submit]').click();
  await page.getByText('面积按“建筑面积”“地下室面积”相加。').waitFor();
  expect(await page.locator('.gives').innerText()).toContain('656.03');
});

test('asks once about masked ID numbers, remembers the answer, and can undo it', async ({ clerk }) => {
  const { page, complaints } = clerk;
  await upload(clerk, 'masked-ids-1.xlsx');
  await answerAll(clerk, /先不写号码/);
  await page.getByText('都核对好了').waitFor();
  await upload(clerk, 'masked-ids-1.xlsx');
  await page.getByText('都核对好了').waitFor();
  await inspect(page, 'import-remembered');
  await page.getByRole('button', { name: '收回，重新问我' }).click();
  await page.getByRole('button', { name: /文件把证件号码遮住了/ }).waitFor();
  expect(complaints).toEqual([]);
});

test('imports a flat whose owner is unknown', async ({ clerk }) => {
  const { page } = clerk;
  await upload(
    clerk,
    '空置.csv',
    Buffer.from(`楼栋,房号,建筑面积,业主姓名,证件号码\n1,101,90.50,空置,\n1,102,80.00,王桂兰,${idNumber(1)}\n`),
  );
  await page.getByRole('button', { name: /^业主暂时不详/ }).click();
  await page.getByText('都核对好了').waitFor();
  expect(await page.locator('.gives').innerText()).toMatch(/2 位业主.*170\.50/);
});

test('asks nothing about a file without ID numbers, and keeps the roll’s', async ({ clerk }) => {
  const { page } = clerk;
  const withoutIds = Buffer.from('楼栋,房号,建筑面积,业主姓名\n1,101,90,丁建国\n1,102,80,王桂兰\n');
  const withOneId = Buffer.from(
    `楼栋,房号,建筑面积,业主姓名,证件号码\n1,101,90,丁建国,${idNumber(1)}\n1,102,80,王桂兰,\n`,
  );
  for (const name of ['第一次.csv', '第二次.csv']) {
    await upload(clerk, name, withoutIds);
    await page.getByText('文件里没有证件号码，不影响投票。').waitFor();
    await inspect(page, 'import-without-ids');
    expect(await findTakeCard(page).innerText()).not.toContain('证件号码');
    await useRoll(page);
  }

  await upload(clerk, '补了一个.csv', withOneId);
  await page.getByRole('button', { name: /先不写号码/ }).click();
  await useRoll(page);

  await upload(clerk, '旧的.csv', withoutIds);
  await page.getByText('和现在的名册一样，没有要改的。').waitFor();
});

test('keeps a death that the file omits, unless the user prefers the file', async ({ clerk }) => {
  const { page } = clerk;
  const writeFile = (name: string): Buffer<ArrayBuffer> =>
    Buffer.from(`楼栋,房号,建筑面积,业主姓名\n1,101,90,${name}\n1,102,80,王桂兰\n`);

  await upload(clerk, '新的.csv', writeFile('丁建国（已故）'));
  await page.getByRole('button', { name: /还没过户，先这样收/ }).click();
  await useRoll(page);

  await upload(clerk, '旧的.csv', writeFile('丁建国'));
  await page.getByText('名册上记着业主已故，文件里没有写').waitFor();
  await page.getByRole('checkbox', { name: /改用文件里的/ }).check();
  await inspect(page, 'import-kept');
  await findTakeCard(page).getByText('名册上的更正不再算数').waitFor();
  await useRoll(page);

  await upload(clerk, '又一次.csv', writeFile('丁建国'));
  await page.getByText('和现在的名册一样，没有要改的。').waitFor();
});

test('asks once whether names with a comma are one owner', async ({ clerk }) => {
  const rows = ['楼栋,房号,建筑面积,业主姓名', '1,101,90,"Lee, David"', '1,102,80,"Berg, Anna"'];
  await upload(clerk, '外籍业主.csv', Buffer.from(rows.join('\n')));

  await answerAll(clerk, /是 1 位：Lee, David/);
  await clerk.page.getByText('都核对好了').waitFor();
  expect(await clerk.page.locator('.gives').innerText()).toContain('2 位业主');
});

test('a click saves one answer and moves on, and a double click does not answer twice', async ({ clerk }) => {
  const { page } = clerk;
  const rows = ['楼栋,房号,建筑面积,业主姓名', '1,101,90,"Lee, David"', '1,102,80,"Berg, Anna"'];
  await upload(clerk, '外籍业主.csv', Buffer.from(rows.join('\n')));

  await page.getByRole('button', { name: /是 1 位：Lee, David/ }).click();
  const next = page.locator('[aria-busy=false]').getByRole('button', { name: /是 1 位：Berg, Anna/ });
  await next.dispatchEvent('click', { detail: 2 });
  expect(await page.locator('.import-question').getAttribute('aria-busy')).toBe('false');

  await page.locator('.told').getByRole('button', { name: '撤销' }).click();
  await page.getByRole('heading', { name: /^还有 2 行要问您/ }).waitFor();
});

test('asks for a name that has a picture for a character', async ({ clerk }) => {
  const { page } = clerk;
  await upload(clerk, 'appearance/picture.docx');

  await page.getByRole('button', { name: '照证件填姓名' }).click();
  await page.getByLabel(/^业主姓名（几位/).fill('孟庆山');
  await inspect(page, 'import-picture');
  await page.getByRole('button', { name: '记下，问下一个' }).click();

  await page.getByText('都核对好了').waitFor();
  expect(await page.locator('.gives').innerText()).toContain('8 位业主');
});

test('does not call a file checked if it has flats below its table', async ({ clerk }) => {
  const { page } = clerk;
  await upload(clerk, 'appearance/typed-below.docx');

  await findTakeCard(page).getByText('没有收进名册').waitFor();
  expect(await page.getByText('都核对好了').count()).toBe(0);
});

/** 40 flats, with two sales, four couples, a shop, an owner who moved out and missing cells. */
function makeMessyRoll(): Buffer<ArrayBuffer> {
  const couples: Record<number, string> = {
    5: '赵德柱、孙玉梅',
    10: '钱立军、吕雅琴',
    24: '周国庆、何秀芝',
    29: '施永康、张桂香',
  };
  const remarks: Record<number, string> = { 5: '夫妻 留的男方证件', 33: '已迁出' };
  const flat = (at: number): string =>
    `${Math.floor(at / 20) + 1},${Math.floor((at % 20) / 10) + 1},${Math.floor((at % 10) / 2) + 1}0${(at % 2) + 1}`;
  const rows = Array.from({ length: 39 }, (_, at) => {
    const name = couples[at] ?? (at === 15 ? '杨春艳' : `${'王李张刘陈黄吴'[at % 7]}${'明芳伟静军丽'[at % 6]}`);
    return `${flat(at)},${at === 21 || at === 22 ? '' : '95.36'},${name},${idNumber(at)},${remarks[at] ?? ''}`;
  });
  const added = [
    `2,,门市1,120.00,冯建国,${idNumber(40)},`,
    `${flat(15)},95.36,白雪峰,${idNumber(41)},2025年过户 新业主`,
    `${flat(26)},95.36,邵立新,${idNumber(42)},过户 现业主`,
  ];
  return Buffer.from(['楼栋,单元,房号,建筑面积,业主姓名,证件号码,备注', ...rows, ...added].join('\n'));
}

test('asks one question at a time, shows the row’s remarks, and accepts every answer', async ({ clerk }) => {
  const { page, complaints } = clerk;
  const card = page.locator('.import-question');
  const save = (): Promise<void> => card.getByRole('button', { name: /^记下/ }).click();
  await upload(clerk, '物业给的业主表.csv', makeMessyRoll());
  await page.getByRole('heading', { name: '还有 11 行要问您，答完就能导入' }).waitFor();
  await page.getByRole('button', { name: /一套房写了两行/ }).click();
  await card.getByRole('cell', { name: '2025年过户 新业主' }).waitFor();
  await card.getByRole('button', { name: /已经过户，是白雪峰的.*和备注相符/ }).waitFor();
  await inspect(page, 'import');
  await card.getByRole('button', { name: /另 1 套，也只收新业主/ }).click();

  const forAllCouples = card.getByRole('button', { name: /另外 3 行也算第一位的/ });
  await forAllCouples.waitFor();
  await inspect(page, 'import-couple');
  await forAllCouples.click();
  await card.getByLabel('专有面积（㎡）').waitFor();
  await page.locator('.told').getByRole('button', { name: '撤销' }).click();
  await answerAll(clerk, '不清楚，先不写号码');

  await card.getByLabel('专有面积（㎡）').fill('95.36');
  await card.getByRole('checkbox', { name: /另外 1 行也这样填/ }).check();
  await save();
  await card.getByRole('cell', { name: '已迁出' }).waitFor();
  await card.getByRole('button', { name: '换了业主，填现在的' }).click();
  await card.getByLabel('业主姓名').fill('龚雪梅');
  await inspect(page, 'import-outdated');
  await save();
  await page.getByText('都核对好了').waitFor();
  expect(await page.locator('.gives').innerText()).toMatch(/39 套住宅，1 间商铺.*40 位业主/);
  await page.locator('#decided summary').click();
  await page.locator('#decided').getByText('已经过户，收的是新业主，这套房没有去掉').waitFor();
  expect(await page.getByText('下面这些行您决定不收').count()).toBe(0);
  expect(complaints).toEqual([]);
});

test('confirms whose ID number was entered, and warns when a flat would be left out', async ({ clerk }) => {
  const { page } = clerk;
  const rows = [`1,101,90.50,赵德柱、孙玉梅,${idNumber(1)},`, `1,102,80.00,王桂兰,${idNumber(2)},已迁出`];
  await upload(clerk, '迁出.csv', Buffer.from(['楼栋,房号,建筑面积,业主姓名,证件号码,备注', ...rows].join('\n')));
  await page.getByRole('button', { name: /这套房不该在名册里/ }).click();
  await page.getByRole('dialog').getByLabel('不是本小区的房屋').check();
  await page.getByRole('button', { name: '确定不收' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: '是第一位赵德柱的' }).click();
  await page
    .locator('.panel.warn')
    .getByText(/102（第 3 行）/)
    .waitFor();
  await page.locator('#decided summary').click();
  await page.locator('#decided').getByText('证件号码是第一位的').waitFor();
  expect(await page.locator('#decided').innerText()).not.toContain('没有证件号码');
});
