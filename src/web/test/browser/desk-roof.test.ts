/** Tests a poll on one building's roof repair, from the draft to the verified record and the final cost shares. */
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { expectToolToAgree, hasIndependentTool, unzip, verifyRecord } from './bundle.ts';
import { Consoles } from './consoles.ts';
import { confirmWarnings, inspect, postponeLocks } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { Reader, USUAL_PHONE } from './reader.ts';
import { shoot } from './site.ts';
import { HELPER, idNumber, OWNERS, Stage } from './stage.ts';
import { pressButton, SCAN } from './story.ts';
import { appointTellers } from './tellers.ts';
import { castIt, main, openSlip, seeTitle } from './voter.ts';
import { Voting } from './voting.ts';

/** Building, stairwell, room, area and owner. The first owner has a flat in each building. */
const FLATS = [
  ['3,1,101,58.10', 0],
  ['3,1,102,73.25', 1],
  ['3,2,201,90.40', 2],
  ['5,1,101,90.40', 0],
  ['5,1,102,80.00', 3],
] as const;
const ROLL = [
  '楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号',
  ...FLATS.map(([flat, at]) => [flat, OWNERS[at][1], idNumber(at + 1), OWNERS[at][2]].join()),
];

async function readSheet(page: Page, name: string): Promise<string> {
  await page.locator('.sheet-paper h1').first().waitFor();
  await shoot(page, name);
  const text = await page.locator('.sheet-paper').evaluate((sheet) => sheet.shadowRoot?.textContent ?? '');
  await pressButton(page, '关闭');
  return text;
}

test('one building votes on a roof repair and shares its cost', async ({ browser, program }) => {
  const consoles = new Consoles(browser, program);
  const stage = await Stage.new(
    program,
    [],
    [{ type: 'matter', subject: 'use_of_fund', title: '是否用维修资金修屋顶', text: '重做屋顶防水。' }],
  );
  const imports = `/api/v1/communities/${stage.community}/roll/imports`;
  const { id } = await stage.chair.ok<{ id: string }>('POST', imports, {
    raw: new TextEncoder().encode(ROLL.join('\n')),
  });
  await stage.chair.ok('POST', `${imports}/${id}/take`, { body: {}, headers: { 'If-Match': '"1"' } });
  await stage.says(HELPER);

  const openScreen = (screen: string): Promise<Page> =>
    consoles.open(stage.chair, `/c/${stage.community}/p/${stage.poll}${screen}`);

  /** Takes a step on the Progress screen, and returns the text of its dialog. */
  async function takeStep(name: string): Promise<string> {
    const page = await openScreen('');
    await page.getByRole('button', { name: new RegExp(`${name}$`) }).click();
    const dialog = page.getByRole('dialog');
    await dialog.locator('.paper').first().waitFor();
    const text = await dialog.innerText();
    await confirmWarnings(page);
    await postponeLocks(page);
    await dialog.getByRole('button', { name, exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
    return text;
  }

  await consoles.step(
    'the chair chooses the building and types the amount, and is offered a recorded vote',
    async () => {
      const page = await openScreen('/items/edit');
      await page.getByLabel('这次会议叫什么').fill('屋顶维修');
      const extent = page.getByRole('group', { name: '表决范围' });
      const amount = page.getByLabel(/^金额/);
      const isValid = (): Promise<boolean> =>
        extent.evaluate((field) => field.closest('form')?.checkValidity() ?? true);
      await extent.getByText('费用也由所有业主分摊').waitFor();

      const question = page.getByLabel('选票上怎么问');
      await question.fill('是否用维修资金修13栋和５号楼的屋顶');
      await pressButton(page, '改为只由5栋表决');
      await extent.getByText('表决范围：5栋').waitFor();
      await question.fill('是否用维修资金修屋顶');

      await extent.getByLabel('全小区').check();
      await extent.getByLabel(/^只由部分楼栋/).check();
      await extent.getByText('请勾选楼栋或单元').waitFor();
      expect(await isValid()).toBe(false);

      const status = (): Promise<string> => extent.getByRole('status').innerText();
      await extent.getByLabel('3栋1单元').check();
      await extent.getByLabel(/^5栋/).check();
      await expect.poll(status).toMatch(/3栋1单元、5栋 3 人 · 301\.75/);
      await extent.getByLabel(/^5栋/).uncheck();
      await extent.getByLabel('3栋2单元').check();
      await expect.poll(status).toMatch(/表决范围：3栋 3 人 · 221\.75[^]*不如直接记名表决/);

      await amount.fill('1万2');
      await page.getByText('看不懂这个金额').waitFor();
      expect(await isValid()).toBe(false);
      await amount.fill('１万元');
      await page.getByText('= 10,000.00 元').waitFor();
      await inspect(page, 'roof-extent');
      await pressButton(page, '保存');

      await page.locator('.share-table').waitFor();
      expect(await page.locator('.share-table td:last-child').allInnerTexts()).toEqual([
        '2,620.07 元',
        '3,303.27 元',
        '4,076.66 元',
      ]);
      await page.getByText('屋顶维修（限3栋业主）').first().waitFor();
      await page.getByText('3栋的业主中，人数、面积都有三分之二以上参加').waitFor();
      await inspect(page, 'roof-shares');
      const [download] = await Promise.all([page.waitForEvent('download'), pressButton(page, '导出分摊表（Excel）')]);
      expect(download.suggestedFilename()).toBe('分摊表.xlsx');
      const [sheet] = await Promise.all([page.waitForResponse(/shares\/sheet/), pressButton(page, '打印分摊表')]);
      expect(await readSheet(page, 'roof-sheet')).toMatch(/各户预计分摊表[^]*4,076\.66/);
      // Owners open the same table on their phones, as an attachment to the notice.
      const phone = await page.context().newPage();
      await phone.setViewportSize({ width: 360, height: 640 });
      await phone.setContent(await sheet.text());
      expect(
        await phone
          .locator('html, td')
          .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length),
      ).toBe(0);
      await phone.close();

      expect(await takeStep('公布业主名册')).toMatch(/3栋全体业主/);
      // The preview loads while the reason is being typed, so one click is enough to confirm.
      const early = await openScreen('');
      await early.getByRole('button', { name: /提前发布会议公告$/ }).click();
      await early.getByLabel(/为什么不等满/).fill('屋顶漏雨');
      await early.getByRole('dialog').locator('.paper').first().waitFor();
      await stage.waitFor('roll');
      expect(await takeStep('发布会议公告')).toContain('金额：10,000.00 元');
    },
  );

  await consoles.step('one owner votes by phone and two on paper, and both verifiers accept the record', async () => {
    const voting = new Voting(stage);
    onTestFinished(() => voting.close());
    await stage.chair.signIn();
    await voting.open();
    const phone = await openSlip(browser, voting.slip(1));
    await seeTitle(phone.page, /这是您家的选票/);
    expect(await phone.page.locator('main').innerText()).toContain('58.10');
    await main(phone.page).click();
    await phone.page.fill('#typed', await program.code(OWNERS[0][2]));
    await main(phone.page).click();
    expect(await phone.page.locator('.own-share').innerText()).toBe('2,620.07 元');
    await shoot(phone.page, 'roof-ballot');
    await phone.page.locator('button.answer', { hasText: '同意' }).click();
    await main(phone.page).click();
    await castIt(phone);
    await phone.context.close();

    const tellers = await appointTellers(stage);
    const [one, other] = tellers;
    const papers = `${stage.path}/papers`;
    await one.ok('POST', papers, { body: { count: 2 } });
    const issued = await one.ok<Schema<'PapersIssued'>>('POST', `${papers}/issue`, {
      body: { voters: [{ number: 2 }, { number: 3 }], handed: true },
    });
    for (const { serial } of issued.papers)
      await other.ok('POST', `${papers}/return`, { body: { serial, envelope: 'sound' } });
    await voting.end();

    const weight = (people: number, area: number) => ({ people, area });
    const none = weight(0, 0);
    const question = {
      options: [weight(1, 7325), weight(1, 9040), none],
      valid: weight(2, 16_365),
      blank: none,
      invalid: none,
    };

    for (const teller of tellers) {
      await teller.signIn();
      await teller.ok('POST', `${papers}/tally`, {
        body: { pile: { valid: 2, void: 0, duplicate: 0, unused: 0 }, questions: [question] },
      });
    }

    await other.ok('POST', `${papers}/seal`, { body: await one.ok('PUT', `${papers}/scan`, { raw: SCAN.buffer }) });
    await voting.count();
    await stage.step('publish-result', {});

    const page = await openScreen('/filing');
    await page
      .getByText(/^维修资金使用方案/)
      .first()
      .waitFor();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: /^下载/ }).click(),
    ]);
    const files = unzip(Buffer.concat((await (await download.createReadStream()).toArray()) as Buffer[]));
    verifyRecord(files);
    if (hasIndependentTool) expectToolToAgree(files);
    const { certified } = await program.ok<{ certified: { extent: Schema<'ExtentPart'>[] } }>(
      'GET',
      `/api/v1/public/polls/${stage.poll}/result`,
    );
    expect(certified).toMatchObject({ extent: [{ building: '3' }], participation: { entitled: weight(3, 22_175) } });
  });

  await consoles.step('the final cost is split after the work, and cannot exceed the approved amount', async () => {
    await program.wait(30 * 86_400);
    await stage.comesTo('final');
    const page = await openScreen('/items');
    await page.getByText('完工后按结算金额分摊').click();
    await page.getByLabel(/^结算金额/).fill('1.2万');
    await pressButton(page, '打印分摊表');
    await page.getByText(/不超过表决通过的 10,000\.00 元/).waitFor();
    await page.getByLabel(/^结算金额/).fill('8,870');
    await pressButton(page, '打印分摊表');
    expect(await readSheet(page, 'roof-final')).toMatch(/各户结算分摊表[^]*2,324\.00/);
  });

  await consoles.step(
    'once the final cost is posted, the community page links to each flat’s share and the supporting documents',
    async () => {
      const page = await consoles.open(stage.chair, `/c/${stage.community}/board/new`);
      await page.getByLabel('类别').selectOption('fund');
      await page.getByLabel('标题').fill('屋顶维修结算');
      await page.getByLabel('哪项维修的结算').selectOption({ index: 1 });
      await page.getByLabel(/^结算金额/).fill('10000.01');
      await page.getByText('结算比表决通过的金额多 0.01 元').waitFor();
      await page.getByLabel(/^结算金额/).fill('8,870');
      await pressButton(page, '看一遍再发布');
      await page.getByRole('button', { name: '发布', exact: true }).click();
      await page.getByRole('button', { name: '打印公告' }).waitFor();

      await new Reader(browser, program.url).visit(`/p/${stage.poll}`, USUAL_PHONE, async (phone) => {
        await phone.getByRole('link', { name: '小区', exact: true }).click();
        await phone.getByRole('link', { name: /^屋顶维修结算/ }).click();
        await phone.getByLabel('房号').fill('3-1-101');
        await pressButton(phone, '查分摊');
        expect(await phone.locator('.own-share').innerText()).toBe('2,324.00 元');
        await shoot(phone, 'roof-final-share');
      });
      const reader = new Reader(browser, `${program.url}/e/${stage.community}`);
      await reader.visit('#/votes', USUAL_PHONE, async (phone) => {
        expect(await phone.locator('.outcomes .tag').innerText()).toBe('通过');
        expect(await phone.getByRole('link', { name: '自己核对结果' }).getAttribute('href')).toBe(
          `/verify?poll=${stage.poll}`,
        );
      });
      await reader.sound(['#/votes'], 'estate');
    },
  );
});
