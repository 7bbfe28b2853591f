/** Tests who sees a secret ballot's exact areas, and how the result looks to everybody else. */
import type { Locator, Page } from '@playwright/test';
import { unzip, type Files } from './bundle.ts';
import { Consoles } from './consoles.ts';
import { inspect } from './desk.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import type { Person } from './program.ts';
import { LAPTOP, Reader, text, USUAL_PHONE } from './reader.ts';
import { shoot } from './site.ts';
import { idNumber, OWNERS, Stage } from './stage.ts';
import { Voting } from './voting.ts';

const FAVOUR = [1, 0, 0];
const AGAINST = [0, 1, 0];
/** The last owner has 487.56 of the 1,072.48 m², so most head counts leave the area's majority open. */
const LARGE_FLAT = `3,2,501,400.00,${OWNERS[7][1]},${idNumber(8)},${OWNERS[7][2]}\n`;
/** The exact areas of the fourth candidate and of the first proposal's supporters. */
const EXACT_AREAS = [/584\.92/, /815\.80/];

/** The fourth and fifth candidates get seven votes each, and the large owner prefers the fifth. */
function choose(voter: number): number[][] {
  const ticks = [1, 1, 1, voter === 8 ? 0 : 1, voter === 7 ? 0 : 1, voter >= 7 ? 1 : 0];
  return [[0, ...ticks], voter <= 4 || voter === 8 ? FAVOUR : AGAINST, voter === 8 ? AGAINST : FAVOUR];
}

const readLines = async (rows: Locator): Promise<string[]> =>
  (await rows.allInnerTexts()).map((row) => row.replace(/\s+/g, ' ').trim());

/** The widths of a bar's parts, in per cent. */
const measure = (parts: Locator): Promise<number[]> =>
  parts.evaluateAll((all) => all.map((part) => Math.round(parseFloat(part.style.width))));

async function save(page: Page, control: Locator, name: string): Promise<Files> {
  const [download] = await Promise.all([page.waitForEvent('download'), control.click()]);
  expect(download.suggestedFilename()).toBe(name);
  return unzip(Buffer.concat((await (await download.createReadStream()).toArray()) as Buffer[]));
}

test('only those who supervise the count see exact areas', { tag: '@core' }, async ({ browser, program }) => {
  const stage = await Stage.new(program);
  stage.moreFlats = LARGE_FLAT;
  await stage.toAnnouncement();

  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.open();

  const reader = new Reader(browser, program.url + stage.page);
  const consoles = new Consoles(browser, program);
  const openScreen = (person: Person, screen: string): Promise<Page> =>
    consoles.open(person, `/c/${stage.community}/p/${stage.poll}/${screen}`);

  await test.step('an owner registers, and is rejected', async () => {
    const body = { unit: { building: '3', stair: '2', room: OWNERS[0][0] }, name: OWNERS[0][1], way: 'live' };
    await program.ok('POST', `/api/v1/public/communities/${stage.community}/claims`, { body });

    const reviewer = stage.members[0]!;
    await reviewer.signIn();
    const claims = `/api/v1/communities/${stage.community}/claims`;
    const { items } = await reviewer.ok<{ items: [{ id: string }] }>('GET', claims);
    const claim = `${claims}/${items[0].id}`;
    await reviewer.change('POST', `${claim}/reject`, { reason: 'unreadable' }, `${claim}/look`, 'POST');
  });

  await test.step('the turnout is rounded while voting is open', async () => {
    await voting.vote(8, choose(8));
    await reader.visit('#/turnout', USUAL_PHONE, async (page) => {
      await page.getByText('面积每满 5% 才更新').waitFor();
      expect(await text(page)).toMatch(/面积不少于 45%\s+最多还差/);
      expect(await text(page)).not.toContain('487.56');
    });

    for (let voter = 1; voter <= 7; voter += 1) await voting.vote(voter, choose(voter));
    await voting.end();
    await voting.count();
    await stage.step('publish-result', null);
  });

  await test.step('owners see both majorities, without an exact area or a warning', async () => {
    await reader.visit('#/result', USUAL_PHONE, async (page) => {
      await page.getByText('签名已核对').waitFor();
      await page.getByRole('heading', { name: '表决有效：5 人当选，1 项通过' }).waitFor();
      await shoot(page, 'public-edition-360');
      expect(await page.locator('.panel.warn, .panel.bad').count()).toBe(0);
      await page.getByText('怎样核验是不是本人：短信验证码 8 人。').waitFor();
      await page.getByText('已通过 0 份，等待核对 0 份，退回 1 份。').waitFor();

      await page.getByText('看其余 1 位候选人').click();
      const rows = await readLines(page.locator('.ranking > li'));
      expect(rows.slice(3)).toEqual([
        expect.stringMatching(/^4 .+ 7 人 面积过半 当选$/),
        expect.stringMatching(/^5 .+ 7 人 面积过半 当选$/),
        expect.stringMatching(/^6 .+ 2 人 面积 15–54% 人数未过半$/),
      ]);
      await page.getByText('得票人数相同的，按面积排名。', { exact: true }).waitFor();

      // Five owners may have 38% to 77% of the area, and seven 55% to 92%. The verdicts narrow both ranges.
      const bars = page.locator('.matter .by-area');
      expect(await readLines(bars)).toEqual(['面积 过半', '面积 不够']);
      expect(await measure(bars.locator('.stack > b'))).toEqual([50, 27, 55, 20]);
      await page.getByText('可以请街道或钥匙保管人核对').waitFor();

      await page.getByText('全部数字').click();
      await expect(page.getByRole('region', { name: /绿园物业/ })).toContainText('412–828 ㎡');
      for (const area of EXACT_AREAS) expect(await page.textContent('main')).not.toMatch(area);
    });
    await reader.visit('#/result', { ...LAPTOP, colorScheme: 'light' }, (page) => shoot(page, 'public-edition-1280'));
  });

  await test.step('the bars are long enough to read beside English labels', async () => {
    await reader.visit('#/result', { ...LAPTOP, locale: 'en' }, async (page) => {
      const bars = page.locator('.ranking .meter');
      await expect(bars).toHaveCount(12);
      const widths = await bars.evaluateAll((all) => all.map((bar) => bar.clientWidth));
      expect(Math.min(...widths)).toBeGreaterThan(50);
      // One scale for people, and one for area.
      expect(new Set(widths).size).toBe(2);
      await shoot(page, 'public-edition-en');
    });
  });

  await test.step('the public page links only to files that it can download', async () => {
    await reader.visit('#/files', USUAL_PHONE, async (page) => {
      const links = await page
        .locator('a[download]')
        .evaluateAll((all) => all.map((link) => link.getAttribute('href')));
      expect(links.length).toBeGreaterThan(5);
      for (const link of links) await program.bytes(link ?? '');
    });
    await reader.visit('#/log', USUAL_PHONE, async (page) => {
      await page.getByText('一条一条看').click();
      await page.getByText('记下结果需要说明的情况').first().waitFor();
    });
  });

  await consoles.step('the chair sees exact areas, and can download either record', async () => {
    const page = await openScreen(stage.chair, 'result');
    await page.getByText('不得张贴').waitFor();
    await page.getByText('签名已核对').waitFor();
    const rows = await readLines(page.locator('.ranking > li'));
    expect(rows.slice(3, 5)).toEqual([expect.stringContaining('985.92 ㎡'), expect.stringContaining('584.92 ㎡')]);
    for (const area of EXACT_AREAS) expect(await page.textContent('main')).toMatch(area);
    await inspect(page, 'exact-result');

    const published = await save(page, page.getByRole('link', { name: '下载选举档案' }), 'record.zip');
    const full = await save(page, page.getByRole('button', { name: /^下载完整档案/ }), 'full-record.zip');
    expect([published.has('area.bel'), full.has('area.bel')]).toEqual([false, true]);
    await expect(page.getByRole('link', { name: /打印核验报告/ })).toHaveAttribute('href', '/verify');
  });

  await consoles.step('the console notices exact figures that were not signed', async () => {
    const page = await openScreen(stage.chair, 'result');
    await page.route(`**${stage.path}/result`, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll('58492', '58493') });
    });
    await page.reload();
    await page.getByText('请不要相信这一页').waitFor();
  });

  await consoles.step('a member sees the public edition, and no button that would be refused', async () => {
    const page = await openScreen(stage.members[0] ?? stage.chair, 'result');
    await page.getByText('可以请街道或钥匙保管人核对').waitFor();
    for (const area of EXACT_AREAS) expect(await page.textContent('main')).not.toMatch(area);
    await expect(page.getByRole('button', { name: /汇总表|完整档案/ })).toHaveCount(0);
    await inspect(page, 'member-result');

    await page.getByRole('link', { name: /^备案/ }).click();
    await page.getByText('汇总表和备案包里有不公开的精确面积').waitFor();
    await expect(page.getByRole('button', { name: /汇总表|备案包/ })).toHaveCount(0);
    await expect(page.getByRole('group', { name: '表决结果汇总表' })).toHaveCount(0);
    await inspect(page, 'member-filing');

    await page.getByRole('button', { name: '全部打印' }).click();
    await page
      .getByRole('dialog')
      .getByLabel(/主持人/)
      .waitFor();
  });
});
