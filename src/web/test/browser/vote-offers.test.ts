/** Tests how the ballot and the public page show competing bids and an owner's share of a repair. */
import type { Browser, Locator, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { fillFlat, findFlatField } from './identity.ts';
import { Program, type Json } from './program.ts';
import { Reader, text } from './reader.ts';
import { inSight } from './sight.ts';
import { readAloud, shoot, type Look } from './site.ts';
import { HELPER, idNumber, OWNERS, Stage } from './stage.ts';
import { castIt, isFitForTheOld, leaksNothing, main, openSlip, readCode, seeTitle, type Voter } from './voter.ts';
import { PHOTO, Voting } from './voting.ts';

const PHONE = { width: 390, height: 844 };
const COMPANIES = [
  { name: '安和物业', cells: ['1.65 元/㎡·月', '保洁每天 1 次，门岗 12 小时', '3 年'] },
  { name: '绿园物业', cells: ['1.80 元/㎡·月', '保洁每天 2 次，门岗 24 小时', '3 年'] },
  { name: '嘉宁物业', cells: ['2.10 元/㎡·月', '保洁每天 2 次，门岗 24 小时，有管家', '5 年'] },
];

let browser: Browser;
let program: Program;
let stage: Stage;
let voting: Voting;
let reader: Reader;

test.beforeAll(({ browser: sharedBrowser }) => {
  browser = sharedBrowser;
});

/** Opens a poll for voting. `content` receives a function that refers to an uploaded attachment. */
async function openPoll(content: (annex: (title: string) => Json) => Record<string, Json>): Promise<void> {
  program = await Program.start();
  stage = await Stage.new(program);
  stage.moreFlats = `5,1,101,90.00,钱守业,${idNumber(9)},13900000009\n`;
  const version = await stage.importRoll();
  const upload = `/api/v1/communities/${stage.community}/annexes`;
  const { sha256, bytes } = await stage.chair.ok<{ sha256: string; bytes: number }>('POST', upload, {
    raw: Buffer.from(PHOTO, 'base64'),
  });
  await stage.chair.change(
    'PUT',
    stage.path,
    { text: '', ...content((title) => ({ title, sha256, bytes })) },
    stage.path,
  );
  await stage.step('publish-roll', { roll_version: version });
  await stage.waitFor('roll');
  await stage.announce();
  await stage.says(HELPER);
  voting = new Voting(stage);
  reader = new Reader(browser, program.url + stage.page);
  await voting.open();
}

function closePoll(): void {
  voting.close();
  program.stop();
}

/** Takes an owner to the first question. Owners are numbered from 1. */
async function beginBallot(owner: number, onFirstScreen?: (page: Page) => Promise<void>): Promise<Voter> {
  const phone = OWNERS[owner - 1]?.[2] ?? '';
  const before = await program.codes(phone);
  const voter = await openSlip(browser, voting.slip(owner), PHONE);
  await seeTitle(voter.page, /这是您家的选票/);
  await onFirstScreen?.(voter.page);
  await main(voter.page).click();
  await voter.page.fill('#typed', await program.code(phone, before));
  await main(voter.page).click();
  await voter.page.locator('button.answer').first().waitFor();
  return voter;
}

const answer = (page: Page, name: string): Locator => page.locator('button.answer', { hasText: name });
const listSizes = (elements: Locator): Promise<string[]> =>
  elements.evaluateAll((all) =>
    all.map(
      (box) => `${box.clientWidth}×${box.clientHeight} ${getComputedStyle(box.querySelector('.words') ?? box).font}`,
    ),
  );

/**
 * Checks that the open comparison is not clipped and gives all answers equal prominence, on both phones and at both
 * text sizes.
 */
async function expectReadable(page: Page, name: string): Promise<void> {
  const looks: (Look & { width: number; height: number })[] = [{ width: 320, height: 568 }, PHONE];
  for (const type of ['large', 'usual']) {
    await page.getByRole('button', { name: '大字' }).click();
    for (const look of looks) {
      await page.setViewportSize(look);
      await isFitForTheOld(page, `${name}-${look.width}-${type}`);
      expect(new Set(await listSizes(page.locator('button.answer'))).size).toBe(1);
      const cells = page.locator('.offer-table dd, button.answer');
      expect(
        await cells.evaluateAll((all) =>
          all.filter((cell) => cell.scrollWidth > cell.clientWidth).map((cell) => cell.textContent),
        ),
      ).toEqual([]);
    }
  }
}

test.describe('three companies', () => {
  test.beforeAll(() =>
    openPoll((annex) => ({
      title: '选聘物业的业主大会会议',
      items: [
        {
          type: 'choice',
          subject: 'property_company',
          title: '选聘哪一家物业？',
          columns: ['物业费', '服务', '合同期限'],
          offers: COMPANIES.map((company) => ({ ...company, annexes: [annex(`${company.name.slice(0, 2)}合同`)] })),
        },
      ],
    })),
  );
  test.afterAll(closePoll);

  test('owners choose between the bids, and a run-off follows', async () => {
    await test.step('an owner compares the bids on one screen, opens a contract and votes', async () => {
      const voter = await beginBallot(1);
      const { page, context } = voter;
      expect(await inSight(page.locator('button.answer'))).toBe(5);
      expect(await answer(page, '绿园物业').innerText()).toContain('1.80 元');
      expect(await inSight(page.getByText(/都过半才算选中.*再投一轮/))).toBe(1);
      await isFitForTheOld(page, 'offers');

      await page.getByText('对比 3 个方案').click();
      await expect.poll(() => inSight(page.locator('.offer-table .abreast dd, .offer-names > b'))).toBe(15);
      expect((await readAloud(page)).map((heard) => heard.slice('zh-CN: '.length)).join('|')).toMatch(
        /物业费\|.*绿园物业\|1\.80 元/,
      );
      await expectReadable(page, 'offers-compared');

      await answer(page, '绿园物业').click();
      voter.chosen.add('绿园物业');
      const [contract] = await Promise.all([
        context.waitForEvent('page'),
        page.getByRole('link', { name: '绿园合同' }).click(),
      ]);
      await expect.poll(() => contract.evaluate(() => document.images[0]?.naturalWidth)).toBe(1);
      await contract.close();

      // WeChat loads the page again on the way back from a document.
      await page.reload();
      await page.getByRole('button', { name: '继续投票' }).click();
      expect(await answer(page, '绿园物业').getAttribute('aria-checked')).toBe('true');
      await shoot(page, 'offers-chosen');
      await main(page).click();
      await page.locator('main code').waitFor();
      expect(await page.innerText('.answerof')).toContain('绿园物业');
      await castIt(voter);
      await leaksNothing(voter);
      expect(voter.complaints).toEqual([]);
      await context.close();
    });

    await test.step('an owner who rejects all bids checks the encryption on a second phone first', async () => {
      const voter = await beginBallot(2);
      const { page, context } = voter;
      await page.getByRole('button', { name: 'EN English' }).click();
      await isFitForTheOld(page, 'offers-en');
      await page.getByRole('button', { name: '中文' }).click();
      await answer(page, '都不同意').click();
      await main(page).click();
      await page.locator('main code').waitFor();
      await page.getByText('用另一部手机核对（可以不做）').click();
      await page.getByRole('button', { name: '先检查加密' }).click();
      const second = await context.newPage();
      await second.goto(await readCode(page, page.locator('.code')));
      await second.getByText('都不同意').waitFor();
      expect(await text(second)).not.toContain('绿园物业');
      await second.close();
      await main(page).click();
      await page.locator('main code').waitFor();
      await castIt(voter);
      await context.close();
    });

    await test.step('the public page shows the bids side by side and does not mention candidates', async () => {
      await reader.visit('#/items', PHONE, async (page) => {
        expect(await page.locator('.offer-table .abreast dd').count()).toBe(12);
        expect(await page.getByRole('link', { name: '绿园合同' }).getAttribute('href')).toContain('/annexes/');
      });
      for (const part of ['', '#/items', '#/objections', '#/calendar', '#/files', '#/notices']) {
        await reader.visit(part, PHONE, async (page) => {
          expect(await page.textContent('main'), part).not.toMatch(/候选|报名/);
        });
      }
      await reader.sound(['#/items'], 'offers-public');
    });

    await test.step('without a majority, the result and the run-off link to each other', async () => {
      const { items } = await program.ok<{ items: { offers: { name: string }[] }[] }>(
        'GET',
        `/api/v1/public/polls/${stage.poll}`,
      );
      const marks = (chosen: string): number[] => [
        ...(items[0]?.offers.map(({ name }) => Number(name === chosen)) ?? []),
        0,
        0,
      ];
      for (const [index, name] of ['绿园物业', '绿园物业', '安和物业', '安和物业', '嘉宁物业'].entries())
        await voting.vote(index + 3, [marks(name)]);
      await voting.end();
      await voting.count();
      await stage.step('publish-result', null);
      await reader.visit('#/result', PHONE, async (page) => {
        expect(await text(page)).toMatch(/绿园物业[^]*3 人/);
        expect(await page.getByRole('link', { name: '去第二轮表决' }).count()).toBe(0);
      });

      const { id } = await stage.chair.ok<{ id: string }>('POST', `${stage.path}/run-off`);
      await new Stage(program, stage.chair, stage.members, stage.community, id).publishRoll();
      await reader.sound(['', '#/result', '#/picture'], 'offers-result');
      await reader.visit('', PHONE, async (page) => {
        await page.getByRole('link', { name: '去第二轮表决' }).click();
        await page.locator('.agenda').waitFor();
        expect(await page.innerText('.agenda')).toMatch(/(?:(?:绿园|安和)物业、?){2}$/);
        await page.getByRole('link', { name: /看第一轮的结果/ }).click();
        await page.waitForURL(`**${stage.page}#/result`);
      });
    });
  });
});

test.describe('the roof of one building', () => {
  const METHOD =
    '拆除原有防水层和保温层，重做找平层，铺两道改性沥青卷材，女儿墙和落水口另做加强，完工后蓄水四十八小时验收。';
  const builders = (count: number): Json[] =>
    Array.from({ length: count }, (_, index) => ({
      name: `长春市第${'一二三四五六七八九'.charAt(index)}建筑防水工程有限责任公司`,
      cells: [METHOD, `${index + 2} 年`],
      amount: 8_000_000 + index * 500_000,
    }));
  const choice = (title: string, count: number): Json => ({
    type: 'choice',
    subject: 'use_of_fund',
    title,
    columns: ['做法', '保修'],
    offers: builders(count),
  });

  test.beforeAll(() =>
    openPoll((annex) => ({
      title: '3栋屋面维修',
      extent: [{ building: '3' }],
      annexes: [annex('漏水照片')],
      items: [
        {
          type: 'matter',
          subject: 'use_of_fund',
          title: '是否用维修资金修3栋屋面？',
          text: '重做3栋屋面的防水。',
          amount: 1_000_000,
        },
        choice('屋面由哪一家施工？', 2),
        choice('外墙由哪一家施工？', 9),
      ],
    })),
  );
  test.afterAll(closePoll);

  // A flat with 80.56 of the 672.48 m² pays 1,197.95 of 10,000 yuan, or 9,583.63 of 80,000.
  test('an owner sees who may vote and her share of each amount, with two bids and with nine', async () => {
    const voter = await beginBallot(1, async (page) => {
      expect(await page.innerText('.ticket')).toMatch(/哪些业主表决\s*3栋/);
      await isFitForTheOld(page, 'roof-whose');
    });
    const { page } = voter;
    expect(await page.innerText('.cost')).toMatch(
      /10,000\.00 元\s*您家预计分摊\s*1,197\.95 元\s*从您家的维修资金账户里扣[^]*估算/,
    );
    expect(await page.getByRole('link', { name: /漏水照片/ }).count()).toBe(1);
    expect(await inSight(page.getByText('重做3栋屋面的防水。'))).toBe(1);
    await isFitForTheOld(page, 'roof-matter');
    await answer(page, '同意').click();
    await main(page).click();

    for (const count of [2, 9]) {
      await page.getByText(`对比 ${count} 个方案`).click();
      expect(await answer(page, '第一建筑').innerText()).toMatch(/80,000\.00 元\s*您家预计分摊\s*9,583\.63 元/);
      await expectReadable(page, `roof-${count}`);
      await answer(page, count === 2 ? '第一建筑' : '弃权').click();
      await main(page).click();
    }
    await page.locator('main code').waitFor();
    const shares = (await page.locator('.answerof').allInnerTexts()).map((part) => /分摊 (\S+)/.exec(part)?.[1]);
    expect(shares).toEqual(['1,197.95', '9,583.63', undefined]);
    await isFitForTheOld(page, 'roof-review');
    await castIt(voter);
    expect(voter.complaints).toEqual([]);
    await voter.context.close();
  });

  test('the public page shows the poll’s scope and looks up a flat’s share', async () => {
    await reader.visit('', PHONE, async (page) => {
      expect(await page.innerText('.cover')).toContain('只由3栋的业主表决');
    });
    await reader.visit('#/items', PHONE, async (page) => {
      const lookUp = async (building: string, stair: string, room = '101'): Promise<void> => {
        await fillFlat(page, { building, stair, room });
        await page.getByRole('button', { name: '查分摊' }).click();
      };
      await lookUp('5', '1');
      await page.getByText('不用分摊这笔钱').waitFor();
      expect(await page.locator('form .panel.bad').count()).toBe(0);
      await fillFlat(page, { building: '3', room: '1' });
      await page.getByText('不用分摊这笔钱').waitFor({ state: 'detached' });
      await lookUp('3', '', '909');
      await page.getByText('把楼栋、单元都填上').waitFor();
      // The stairwell can be omitted because only one has this room number.
      await findFlatField(page).fill('3-101');
      await page.getByRole('option', { name: '3栋2单元101' }).waitFor();
      await page.getByRole('button', { name: '查分摊' }).click();
      await page.getByText('1,197.95 元').waitFor();
      await shoot(page, 'roof-share');
    });
    await reader.sound(['', '#/items'], 'roof-public');
  });
});
