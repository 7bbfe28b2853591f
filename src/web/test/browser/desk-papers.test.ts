/**
 * Takes a poll from announcement to filing entirely in the browser, with a chair, a trustee, a registrar and two
 * tellers.
 */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import {
  expectCertifiedFigures,
  expectToolToAgree,
  findFile,
  hasIndependentTool,
  unzip,
  verifyRecord,
  type Files,
} from './bundle.ts';
import { aimCamera } from './camera.ts';
import { Consoles } from './consoles.ts';
import { chooseAuthority, confirmWarnings, goTo, inspect, open, openTab } from './desk.ts';
import { spendEveningOffline } from './doors.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import { download, Guest, invite, offlinePageUrl } from './guest.ts';
import { importSource } from './import-source.ts';
import {
  chooseDoubleEntry,
  confirmBoxes,
  countTwice,
  enter,
  handOver,
  recordOpening,
  uploadScan,
} from './paper-count.ts';
import type { Person } from './program.ts';
import { axeViolations, shoot } from './site.ts';
import { idNumber, OWNERS, Stage } from './stage.ts';
import { appointTellers } from './tellers.ts';
import { main } from './voter.ts';
import { inSight } from './sight.ts';
import { PHOTO, Voting } from './voting.ts';

/** A registrar's slips need an HTTPS URL. It is only printed, and that host is never contacted. */
const PUBLIC_URL = 'https://vote.example';

const SCAN = { name: 'scan.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') };

const pressButton = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

/** Prints a sheet on A4, and returns the number of its pages. */
async function countPrintedPages(page: Page, name: string): Promise<number> {
  await pressButton(page, `打印${name}`);
  await page.locator('.sheet-paper').getByText('湖光示范小区').first().waitFor();
  await shoot(page, `sheet-${name}`);
  const pdf = await page.pdf({ preferCSSPageSize: true });
  await pressButton(page, '关闭');
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
}

test('a poll with a registrar and paper ballots goes from announcement to filing', async ({
  browser,
  startProgram,
}) => {
  const program = await startProgram({ publicUrl: PUBLIC_URL });
  const consoles = new Consoles(browser, program);
  const folder = test.info().outputPath();

  const stage = await Stage.new(program);
  await stage.toAnnouncement();
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  const { meeting } = await stage.chair.ok<Schema<'Poll'>>('GET', stage.path);
  const latest = new Date(Date.parse(meeting?.closes ?? '') + 3 * 86_400_000).toISOString();

  let trustee: Guest;
  let registrar: Guest;
  let first: Person;
  let second: Person;
  /** The printed serial numbers, in voter order. */
  let serials: string[];
  let areas: string[];
  let zipped: Buffer;
  let bundle: Files;

  /** Signs `person` in, and opens a tab or follows a link on the home screen. */
  async function openAs(person: Person, link: string): Promise<Page> {
    const { SCREENS } = await importSource<typeof import('../../src/desk/screens.ts')>('desk/screens.ts');
    const page = await consoles.open(person);
    if (SCREENS.some(({ name }) => name.zh === link)) await openTab(page, link);
    else await page.getByRole('link', { name: link }).first().click();
    return page;
  }

  /** Opens a trustee's invitation link and creates their key. */
  async function createTrusteeKey(desk: Page, name: string): Promise<Guest> {
    const guest = await Guest.come(browser, await invite(desk, name), folder);
    await guest.makeKey();
    await desk.reload();
    return guest;
  }

  const exportVoters = (desk: Page): Promise<string> =>
    download(desk.getByRole('button', { name: '导出 voters.json' }), folder);

  await consoles.step(
    'the chair appoints three trustees, sees who is missing, and switches to a single trustee',
    async () => {
      const page = await openAs(stage.chair, '投票准备');
      await page.getByRole('heading', { name: '指定钥匙保管人' }).waitFor();
      expect(await axeViolations(page)).toEqual([]);
      await pressButton(page, '指定保管人');
      for (const [index, name] of ['街道办', '居委会', '业主代表'].entries())
        await page.getByLabel(`保管人 ${index + 1}`, { exact: true }).fill(name);
      expect(await axeViolations(page)).toEqual([]);
      await pressButton(page, '指定这些人');
      await page.getByText('把链接发给：街道办、居委会、业主代表').waitFor();
      await (await createTrusteeKey(page, '居委会')).leave();
      await page.getByText('请打电话给：街道办、业主代表').waitFor();
      expect(await axeViolations(page)).toEqual([]);

      await page.getByRole('button', { name: '重新指定' }).click();
      expect(await page.getByLabel('保管人 3', { exact: true }).inputValue()).toBe('业主代表');
      for (const [index, name] of ['赵书记', '', ''].entries())
        await page.getByLabel(`保管人 ${index + 1}`, { exact: true }).fill(name);
      await pressButton(page, '指定这些人');
      await page.getByText('把链接发给：赵书记').waitFor();
      // The link survives a reload. Another tab cannot show it, and offers to create a new one.
      await page.reload();
      await page.getByRole('button', { name: '复制链接，发给他' }).waitFor();
      expect(await invite(page, '赵书记')).toContain('/trustee#');
      await page.evaluate(() => {
        for (const key of Object.keys(sessionStorage))
          if (key.includes('trustee-links')) sessionStorage.removeItem(key);
      });
      await page.reload();
      trustee = await createTrusteeKey(page, '赵书记');
      await trustee.waitForText('钥匙做好了');
      await trustee.page.close();
      await page.getByText('钥匙做好了').waitFor();
      expect((await stage.chair.ok<{ list: string }>('GET', `${stage.path}/trustees`)).list).toContain('赵书记');
    },
  );

  await consoles.step('an offline registrar generates the credentials, and the chair locks the setup', async () => {
    const page = await openAs(stage.chair, '投票准备');
    await pressButton(page, '锁定名册');
    await chooseAuthority(page);
    await pressButton(page, '锁定名册');
    registrar = await Guest.come(browser, offlinePageUrl('credentials'), folder);
    await registrar.pick('第一次', await exportVoters(page));
    await inspect(page, 'points');

    // The notice contains everything that the registrar is asked to compare.
    const { parts } = await stage.chair.ok<{ parts: { text: string }[] }>('POST', `${stage.path}/notices`, {
      body: { kind: 'meeting' },
    });
    const notice = parts.map(({ text }) => text).join();
    expect(notice).toMatch(/湖光示范小区[^]*投票时间：\d/);
    await registrar.typeAddress(/用手机扫投票通知单上的二维码投票，网址(.*?。)/.exec(notice)?.[1] ?? '');
    await registrar.press('和公告一样');
    await registrar.typePassphrase();
    const list = await registrar.save('credentials.age');
    await shoot(registrar.page, 'credentials-keep');
    await registrar.pick('选择刚存的文件', list);
    await registrar.typePassphrase();
    await page
      .locator('label', { hasText: 'points.json' })
      .locator('input')
      .setInputFiles(await registrar.save('points.json'));
    await shoot(registrar.page, 'credentials-points');
    await page.getByText('资格码收齐了').first().waitFor();
    expect(await stage.chair.ok('GET', `${stage.path}/voters`)).toMatchObject({
      made_by: 'authority',
      voters: OWNERS.length,
      waiting: 0,
    });

    await pressButton(page, '全部锁定');
    const extension = page.getByRole('dialog').getByRole('combobox');
    await extension.selectOption({
      label: await extension.locator('option', { hasText: '最多延长 3 天' }).innerText(),
    });
    expect(await axeViolations(page)).toEqual([]);
    await confirmWarnings(page);
    await pressButton(page, '全部锁定');
    // Nobody has photographed the notice yet.
    await page.getByText('还有别的事会拦住投票开始').waitFor();
    expect((await stage.chair.ok<{ due: unknown[] }>('GET', `${stage.path}/opening`)).due).toHaveLength(1);
    await voting.noticeHangs('meeting');

    await goTo(page, '今天');
    await page.locator('.task-card').getByText('为这次表决选两位计票人').waitFor();
    await shoot(page, 'desk-no-tellers');
    await page.locator('.task-card').getByRole('link', { name: '去选计票人' }).click();
    await page.waitForURL(/\/staff$/);
  });

  await consoles.step(
    'the registrar prints four slips on a sheet, and a lost one again with its new serial',
    async () => {
      await registrar.press('去印通知单');
      await registrar.fillSlipHead();
      await registrar.press('打印 3栋2单元101 … 3栋2单元402');
      expect(await registrar.countSheets('credentials-slips')).toBe(2);
      const [, ...kept] = await registrar.scan('.link .code');
      await registrar.press('返回');
      await stage.chair.ok('POST', `${stage.path}/voters/1/slip`, { body: { because: 'lost' } });
      await registrar.unfold('补印一张');
      await registrar.pick('放进新的', await exportVoters(await openAs(stage.chair, '投票准备')));
      await registrar.waitForText('有 1 张换了编号');
      await registrar.inspect('credentials-print');
      await pressButton(registrar.page, '打印 3栋2单元101');
      voting.useSlips([...(await registrar.scan('.link .code')), ...kept]);
      await registrar.leave();
    },
  );

  await consoles.step('a canvasser records deliveries and one absence offline before voting opens', async () => {
    const canvasser = await stage.chair.brings(stage.community, 'canvasser');
    await stage.chair.ok(
      'PUT',
      `/api/v1/communities/${stage.community}/staff/${canvasser.id}/roles/canvasser/buildings`,
      {
        body: { buildings: ['3'] },
        headers: { 'If-Match': '"1"' },
      },
    );
    const phone = await spendEveningOffline(browser, program, canvasser, '3栋2单元', {
      delivered: ['101', '201'],
      nobodyHome: ['402'],
    });
    await phone.close();
    await voting.opens();
    [first, second] = await appointTellers(stage);
    await voting.vote(1, [
      [0, 1, 1, 1, 1, 1, 0],
      [1, 0, 0],
      [0, 1, 0],
    ]);
  });

  await consoles.step('the home screen shows the turnout and a single next step', async () => {
    const page = await consoles.open(stage.chair);
    await page
      .locator('.task-card')
      .getByText(/还差 5 人、.+㎡，请安排上门提醒/)
      .waitFor();
    await page.getByRole('img', { name: '人数 12.5%' }).waitFor();
    expect(await inSight(page.locator('.next-step .button.main'))).toBe(1);
    await page.locator('.estate-switch').getByText('8 位业主 · 1 栋').waitFor();
    await inspect(page, 'today');
    expect(await page.locator('.next-step').innerText()).not.toContain('计票人');
  });

  await consoles.step('the chair sees where turnout is low and extends the voting period', async () => {
    const page = await openAs(stage.chair, '投票情况');
    await page.locator('.gap-card').getByText('还差 5 人').waitFor();
    expect(await page.locator('.stair-map .picked').innerText()).toMatch(/^7/);
    expect(await page.getByRole('table', { name: '每天累计多少人' }).getByRole('cell').last().textContent()).toBe('1');
    const [figure, line] = await Promise.all(
      ['.total', '.plot i'].map((part) => page.locator(`.day-chart ${part}`).first().boundingBox()),
    );
    expect(figure?.y).toBeGreaterThan((line?.y ?? Infinity) + 2);
    await inspect(page, 'turnout');

    const [sheet] = await Promise.all([page.waitForEvent('download'), pressButton(page, '存为 Excel')]);
    expect([
      sheet.suggestedFilename(),
      readFileSync(await sheet.path())
        .subarray(0, 2)
        .toString(),
    ]).toEqual(['投票情况.xlsx', 'PK']);

    // This is the URL that the task links to. The dialog suggests a valid closing date.
    await page.goto(`${page.url()}?extend`);
    await page.reload();
    await page.getByRole('dialog').getByRole('button', { name: '延长投票' }).click({ trial: true });
    await page
      .getByRole('dialog')
      .locator('input')
      .fill(new Date(Date.parse(latest) - 86_400_000).toISOString().slice(0, 10));
    await pressButton(page, '延长投票');
    await page.getByText('已经延长。').waitFor();
    // The rules allow one extension.
    await page.getByRole('button', { name: '延长投票' }).first().waitFor({ state: 'detached' });
  });

  await consoles.step('a member records a delivery, finds it in the list, and undoes it', async () => {
    const page = await openAs(stage.members[0] as Person, '各户');
    await page.getByRole('link', { name: '还没送到 6' }).waitFor();
    await pressButton(page, '更多');
    await pressButton(page, '按存根登记送达');
    // Type as a scanner does. After an invalid serial, the field must keep focus and accept the next one.
    await page.getByLabel('通知单编号').focus();
    await page.keyboard.type(`XXXX\n${voting.slip(2).slice(-8)}\n`);
    await page.getByRole('alert').getByText('XXXX').waitFor();
    await page.getByText('通知单已送达：3栋2单元102 王**').waitFor();
    await page.getByRole('link', { name: '还没送到 5' }).waitFor();
    await page.getByRole('row', { name: /3栋2单元102.*已送通知单/ }).waitFor();
    await inspect(page, 'deliveries');
    const [saved] = await Promise.all([page.waitForEvent('download'), pressButton(page, '存为 Excel')]);
    expect(await saved.failure()).toBeNull();
    await page.getByRole('button', { name: /撤销/ }).click();
    await page.getByRole('link', { name: '还没送到 6' }).waitFor();
  });

  await consoles.step('the timeline shows a disqualified candidate, with the reason as plain text', async () => {
    await stage.chair.ok('POST', `${stage.path}/candidates/5/strike`, {
      body: { cause: 'ineligible', name: '赵志强', reason: '<i>已经卖房</i>' },
    });
    const page = await openAs(stage.chair, '进度');
    await page.getByRole('heading', { name: '候选人有变动' }).waitFor();
    expect(await page.locator('main').innerText()).toContain('<i>');
  });

  await consoles.step(
    'the public page tells an owner in New York that it uses Beijing time and Chinese originals',
    async () => {
      const context = await browser.newContext({ locale: 'en-US', timezoneId: 'America/New_York' });
      const { page, close } = await open(browser, program, `/p/${stage.poll}#/calendar`, context);
      await page.getByText('All times on this page are Beijing time.').waitFor();
      await page.getByText('in the original Chinese').waitFor();
      await close();
    },
  );

  await consoles.step('a teller confirms an owner who shows a document', async () => {
    // The owner's proof is bound to the slip's URL, so the test server must respond at that URL. Using it as the proxy
    // also catches requests that bypass the route handler.
    const phone = await browser.newContext({ locale: 'zh-CN', proxy: { server: program.url, bypass: '127.0.0.1' } });
    await phone.route(`${PUBLIC_URL}/**`, async (route) =>
      route.fulfill({
        response: await route.fetch({ url: route.request().url().replace(PUBLIC_URL, program.url), maxRetries: 1 }),
      }),
    );

    const owner = await phone.newPage();
    await owner.goto(voting.slip(OWNERS.length));
    await main(owner).click();
    await owner.getByRole('button', { name: '请工作人员看证件' }).click();
    const numbers = owner.locator('dd.keep');
    await numbers.nth(1).waitFor();
    const [serial = '', pairing = ''] = await numbers.allInnerTexts();

    const page = await openAs(first, '当面核验');
    await page.getByLabel('通知单编号').fill(serial);
    await page.getByLabel('确认码').fill(pairing);
    await pressButton(page, '查看业主姓名');
    expect(await page.locator('.expected-name').innerText()).toBe(OWNERS[OWNERS.length - 1]?.[1]);
    await inspect(page, 'witness-name');
    await pressButton(page, '证件看过了，确认是本人');
    await page.getByText('业主的手机会自动继续').waitFor();
    await inspect(page, 'witness');

    await owner.getByText('确认码').waitFor({ state: 'detached' });
    await phone.unrouteAll({ behavior: 'ignoreErrors' });
    await phone.close();
  });

  await consoles.step(
    'a teller prints ballots, reprints one, and records the hand-out to all but one flat',
    async () => {
      // The first owner has voted online, and gets her ballot as if the list had not shown that yet.
      await first.signIn();
      await first.ok('POST', `${stage.path}/papers`, { body: { count: OWNERS.length } });
      const { papers } = await first.ok<Schema<'PapersIssued'>>('POST', `${stage.path}/papers/issue`, {
        body: { voters: [{ number: 1 }] },
      });

      const page = await openAs(first, '各户');
      const printed = async (button: string): Promise<string[]> => {
        await pressButton(page, button);
        await page.locator('.serial').first().waitFor();
        areas ??= [
          ...papers.map(({ area }) => (area / 100).toFixed(2)),
          ...(await page.locator('.label ~ .mark span').allInnerTexts()),
        ].map((text) => text.replace(/[^\d.]/g, ''));
        const found = await page.locator('.serial').allInnerTexts();
        await pressButton(page, '关闭');
        return found;
      };
      await page.getByRole('checkbox', { name: '全选' }).check();
      await page.getByText('票箱：社区服务站、3栋门厅').waitFor();
      serials = [...papers.map(({ serial }) => serial), ...(await printed('打印 7 张纸质选票'))];
      expect(serials).toHaveLength(OWNERS.length);
      await page.waitForURL(/papers$/);
      await openTab(page, '各户');
      await page.getByRole('checkbox', { name: '全选' }).check();
      expect(await printed('打印 7 张纸质选票')).toEqual(serials.slice(1));

      await page.locator('summary', { hasText: '每一张票' }).click();
      expect(await printed('重印这一张')).toHaveLength(1);
      await page.getByText('这些数怎么算').click();
      expect(await page.locator('.balance-card').innerText()).toMatch(/印制 8 = 发出 8 \+ 未用 0[^]*数的是编号/);
      await inspect(page, 'papers');

      await page.getByRole('checkbox', { name: '402' }).uncheck();
      await handOver(page, ['3栋2单元']);
      await page.getByText('8 户，已送 7 户').waitFor();
    },
  );

  await consoles.step(
    'a teller can record proxies, guardians and assisted voting, but property company staff cannot be proxies',
    async () => {
      const page = await openAs(first, '委托与帮扶');
      expect([await countPrintedPages(page, '空白委托书'), await countPrintedPages(page, '空白帮扶记录')]).toEqual([
        1, 1,
      ]);

      const submitForm = async (
        button: string,
        room: string,
        texts: readonly string[],
        ticks: readonly string[],
      ): Promise<void> => {
        await pressButton(page, button);
        const dialog = page.getByRole('dialog');
        await dialog.getByLabel('业主的房号').fill(room);
        await pressButton(page, '找这一户');
        await dialog.locator('[type=file]').setInputFiles(SCAN);
        for (const [at, text] of texts.entries()) await dialog.getByRole('textbox').nth(at).fill(text);
        for (const tick of ticks) await dialog.getByLabel(tick, { exact: true }).click();
        await pressButton(page, '登记');
      };

      await submitForm('登记委托', '3-2-201', ['李小军', idNumber(90)], ['是', '按业主的意见', '是否续筹维修资金']);
      await page.getByText('物业服务企业的人员不能受托').waitFor();
      await inspect(page, 'proxy');
      await page.getByLabel('不是', { exact: true }).check();
      await pressButton(page, '登记');
      await page.getByRole('listitem').filter({ hasText: '委托 · 李**' }).getByText('有效', { exact: true }).waitFor();

      await submitForm('登记监护人', '3-2-202', ['张建华', idNumber(91)], []);
      await page.getByRole('listitem').filter({ hasText: '监护 · 张**' }).getByText('有效', { exact: true }).waitFor();

      await submitForm('登记上门帮扶', '3-2-301', ['刘楼长', '陈网格'], ['不是']);
      await page
        .getByRole('listitem')
        .filter({ hasText: '帮扶 · 刘**、陈**' })
        .getByText('有效', { exact: true })
        .waitFor();
      await inspect(page, 'mandates');
    },
  );

  await consoles.step(
    'the second teller records envelopes, and a lost response neither drops nor duplicates one',
    async () => {
      const page = await openAs(second, '收票台');
      const verdict = page.locator('.verdict strong');

      const printer = await openAs(first, '纸质选票');
      await printer.locator('summary', { hasText: '每一张票' }).click();
      await printer.getByRole('row', { name: '3栋2单元101' }).getByRole('button', { name: '重印这一张' }).click();
      await aimCamera(page, printer.locator('.sheet-paper .label').first());
      await pressButton(page, '用摄像头连续扫');
      await verdict.getByText('重复').waitFor();
      await shoot(page, 'desk-camera');

      // The camera stays on and keeps seeing the first envelope, which must not use up the chosen condition.
      await page.getByLabel('下一个信封').selectOption('unsigned');
      await enter(page, serials.slice(1, 3));
      await page.getByText('请看是谁签的名').waitFor();

      for (const serial of serials.slice(2, 4)) {
        await page.getByLabel('下一个信封').selectOption('by_agent');
        await enter(page, [serial]);
      }
      await enter(page, serials.slice(4, 5));
      await page.getByText('收回 5 = 有效 3 + 作废 1 + 重复 1').waitFor();

      await page.route('**/papers/return', (route) => route.fetch().then(() => route.abort()), { times: 1 });
      await enter(page, serials.slice(6, 7));
      await page.getByText('还没有登记上').waitFor();
      await page.reload();
      await pressButton(page, '再试一次');
      await verdict.getByText('已收回').waitFor();
      await page.getByText('收回 6 = 有效 4 + 作废 1 + 重复 1').waitFor();

      await page.getByLabel(/扫信封/).focus();
      await enter(page, serials.slice(6, 7));
      await verdict.getByText('登记过了').waitFor();
      await inspect(page, 'envelopes');
    },
  );

  await consoles.step(
    'the chair reverses a rejection, and helps to settle which of two envelopes is the owner’s',
    async () => {
      await first.signIn();
      await first.ok('POST', `${stage.path}/papers`, { body: { count: 1 } });
      const { papers } = await first.ok<Schema<'PapersIssued'>>('POST', `${stage.path}/papers/issue`, {
        body: { voters: [{ number: 7 }], again: true, handed: true },
      });
      const replacement = papers[0]?.serial ?? '';

      const teller = await openAs(second, '收票台');
      await teller.getByLabel('下一个信封').selectOption('unsigned');
      await enter(teller, [replacement]);
      await teller.getByRole('listitem').filter({ hasText: replacement }).getByText('请另一位登录来改').waitFor();

      const chair = await openAs(stage.chair, '进度');
      await chair.goto(teller.url());
      await chair.getByRole('listitem').filter({ hasText: replacement }).getByRole('button').click();
      await pressButton(chair, '完好，有签名');
      await chair.getByText('还没有认定', { exact: true }).waitFor();
      await inspect(chair, 'envelope-review');

      for (const [page, outcome] of [
        [chair, '等第二个人'],
        [teller, '计入，和有效的放在一起'],
      ] as const) {
        const original = page.locator('.paper-row li', { hasText: serials[6] ?? '' });
        await original.getByRole('button', { name: '这个是业主交的' }).click();
        await original.getByText(outcome).waitFor();
      }
    },
  );

  await consoles.step(
    'the opening is offered only when the boxes balance, and a ballot without a recorded hand-out counts',
    async () => {
      await voting.end(latest);
      const one = await openAs(first, '计票');
      await one.locator('.ballot-box').first().waitFor();
      await inspect(one, 'seals');
      const other = await openAs(second, '计票');
      await confirmBoxes(one, other, 3);
      await one.getByText('有 2 张是您发出的').waitFor();
      expect(await other.getByText('是您发出的').count()).toBe(0);

      await enter(other, [serials[5] ?? '', serials[7] ?? '']);
      await other.getByText('已扫 2 个，还差 1 个').waitFor();
      expect(await other.getByRole('button', { name: '登记开箱' }).count()).toBe(0);
      await inspect(other, 'sealed-box');

      await other.getByRole('button', { name: '填错了，或有扫不上的' }).first().click();
      await other.getByLabel('里面有几个信封').fill('2');
      await other.getByLabel('为什么要改').fill('有一个是物业费的信封');
      await pressButton(other, '填好了，请另一位确认');
      await pressButton(one, '我是另一位，确认无误');

      await one.getByText('每个票箱都对上了').waitFor();
      await inspect(one, 'boxes');
      await recordOpening(one);
    },
  );

  await consoles.step(
    'the chair sees who the tellers are, their progress, and that counting is their job',
    async () => {
      const page = await openAs(stage.chair, '看计票进展');
      const card = page.locator('.card', { hasText: '计票人要做的三件事' });
      await expect.poll(() => card.locator('.tag').allInnerTexts()).toEqual(['已完成', '未完成', '未完成']);
      await card.getByText(/^计票人：.+、.+/).waitFor();
      await page.getByText('计票人、组长和成员都可以上传').waitFor();
      await inspect(page, 'count-progress');
      await page.getByRole('link', { name: /另外指定一位/ }).click();
      await goTo(page, '今天');
      await page.locator('main').getByText('请计票人清点纸质选票').waitFor();
    },
  );

  await consoles.step('two tellers count independently and seal the tally sheet', async () => {
    const one = await openAs(first, '去清点：纸质选票等您计票');
    await chooseDoubleEntry(one);
    const other = await openAs(second, '去清点：纸质选票等您计票');
    await enter(one, ['28.56 1 1 1']);
    await one.getByText('收回的有效票里没有这个面积').waitFor();
    await enter(one, [`${areas[2]} 123456 1 0`]);
    await one.getByText('选的人太多').waitFor();
    await inspect(one, 'count');

    await countTwice(one, other, [
      `${areas[2]} - 1 0`,
      ...[3, 4, 5, 7].map((voter) => `${areas[voter]} 12345 1 2`),
      `${areas[6]}+1.2.6+2+3`,
    ]);
    await pressButton(one, '打印计票单');
    await pressButton(one, '关闭');
    await one.getByLabel(/上传签好字的/).setInputFiles(SCAN);
    await pressButton(other, '看上传的计票单');
    await other.getByText('还没有开箱照片').waitFor();
    expect(await other.getByRole('button', { name: '看过了，封存' }).isDisabled()).toBe(true);
    await inspect(other, 'seal');
    await other.getByLabel(/先封存，以后补传/).check();
    await pressButton(other, '看过了，封存');
    await other.getByText('计票单已封存').waitFor();
  });

  await consoles.step('the summary includes both electronic and paper ballots', async () => {
    await trustee.countAlone();
    await stage.comesTo('counted');

    const page = await openAs(stage.chair, '结果');
    // The disclosed irregularities could change so small a poll, so the headline does not call it valid.
    await page.getByRole('heading', { name: /^存疑选票可能影响结果：/ }).waitFor();
    expect(await page.textContent('main')).toMatch(/交回了不止一个信封[^]*漏登了发放，选票照常计入/);
    await page.getByText('全部数字').click();
    const row = page.getByRole('region', { name: /绿园物业/ }).getByRole('row', { name: /^同意/ });
    await row.waitFor();
    const [people, share, area] = await row.getByRole('cell').allInnerTexts();
    const toHundredths = (text = ''): number => Number(text.replace(/\D/g, ''));
    expect([people, share, toHundredths(area)]).toEqual([
      '6',
      '85.71%',
      [0, 2, 3, 4, 5, 7].reduce((sum, voter) => sum + toHundredths(areas[voter]), 0),
    ]);
    await page.getByText('不得张贴').waitFor();
    await inspect(page, 'result');

    await page.getByRole('link', { name: '下载选举档案' }).click();
    await page.getByText('文件名是 record.zip').waitFor();
    await pressButton(page, '打印汇总表');
    await page.locator('.sheet-paper').getByText('对照（空白票').first().waitFor();
    expect(await page.locator('.sheet-paper h2').first().innerText()).toBe('结论');

    expect(await page.locator('.report').first().innerText()).toContain('注意：以上结论须连同后附的“情况说明”');
    expect(await page.locator('.report').last().innerText()).toMatch(/漏登了发放[^]*未计入、有争议或漏登发放的选票/);

    // The part to be signed fits on one page, and the result statements follow on the next.
    await page.emulateMedia({ media: 'print' });
    const signed = await page.locator('.report').first().boundingBox();
    expect(((signed?.height ?? NaN) / 96) * 25.4).toBeLessThan(277);
    await page.emulateMedia({ media: null });
    await shoot(page, 'desk-summary');
  });

  await consoles.step(
    'the chair publishes the result, submits and supplements the bundle, and records the filing',
    async () => {
      const takeStep = async (page: Page, name: string, state: string): Promise<void> => {
        await page.getByRole('button', { name, exact: true }).click();
        await confirmWarnings(page);
        await page.getByRole('dialog').getByRole('button', { name }).click();
        await page.getByRole('dialog').waitFor({ state: 'detached' });
        await stage.comesTo(state);
      };
      await takeStep(await openAs(stage.chair, '进度'), '公布结果', 'published');
      await stage.chair.signIn();
      await voting.noticeHangs('result');
      await stage.object(
        '车位算不算面积？',
        {
          decision: 'rejected',
          summary: '车位怎么算',
          answer: '按本次规则，车位面积不计入。',
          disputed: { people: 1, area_centi_m2: 8000 },
        },
        'result',
      );
      await stage.waitFor('result_comment');
      await stage.comesTo('final');

      const page = await openAs(stage.chair, '各户');
      await page.getByRole('row', { name: '3栋2单元101' }).waitFor();
      // Every home has had a slip or a ballot, so no delivery is missing.
      expect(await page.getByText(/还没送到|送达不能再补登/).count()).toBe(0);
      expect(await page.getByRole('checkbox', { name: '全选' }).count()).toBe(0);

      // A finalised poll appears among the past polls even before it is filed.
      await openTab(page, '以往的表决');
      await page
        .locator('.card')
        .getByRole('listitem')
        .filter({ hasText: '首次业主大会会议' })
        .getByText('已生效', { exact: true })
        .waitFor();

      await openTab(page, '备案');
      await page.getByRole('heading', { name: /^还差 8 份，最晚 .+交到街道$/ }).waitFor();
      await inspect(page, 'filing-begun');
      // The tellers sealed the count without uploading this photo.
      await page.getByLabel('上传 开箱照片').setInputFiles(SCAN);
      await page.getByText('缺开箱照片').waitFor({ state: 'detached' });

      // The chair is asked to complete the minutes before printing them.
      await pressButton(page, '全部打印');
      await page.getByLabel('主持人').fill('王书记');
      await page.getByLabel('记录人').fill('<i>小李');
      await pressButton(page, '保存');
      await page.locator('.sheet-paper').getByText('王书记').first().waitFor();
      expect(await page.locator('.sheet-paper h1').allInnerTexts()).toEqual(
        expect.arrayContaining(['表决结果汇总表', '当选名单', '选票在哪里']),
      );
      expect((await page.locator('.sheet-paper').allInnerTexts()).join()).not.toContain('【缺】');
      await pressButton(page, '关闭');

      expect(await page.locator('.checklist').innerText()).toContain('分工空着的请手填');
      const [ownPaper = '', ...others] = await page.locator('.checklist strong').allInnerTexts();
      const together = page.getByLabel('一起上传');
      await together.setInputFiles(SCAN);
      await pressButton(page, '全都有');
      await pressButton(page, '上传');
      await page.getByText('照片比勾选的材料还少').waitFor();
      await inspect(page, 'filing-pages');
      await pressButton(page, '取消');

      // If one page is rejected, the others must not make the documents count as supplied.
      await together.setInputFiles([SCAN, { name: 'a.pdf', mimeType: 'application/pdf', buffer: Buffer.from('text') }]);
      await pressButton(page, '全都有');
      await pressButton(page, '上传');
      await page.getByRole('dialog').getByRole('alert').waitFor();
      const { checklist } = await stage.chair.ok<Schema<'Filing'>>('GET', `${stage.path}/filing`);
      expect(checklist.filter(({ missing }) => !missing)).toEqual([]);
      await pressButton(page, '取消');

      await together.setInputFiles(others.map(() => SCAN));
      await pressButton(page, '全都有');
      await page.getByRole('dialog').getByLabel(ownPaper).uncheck();
      await pressButton(page, '上传');
      await page.getByText('还差 1 份').waitFor();
      await uploadScan(page, ownPaper);
      await page.getByText('材料齐了').waitFor();

      const recordEvent = async (event: string, text: string): Promise<void> => {
        const dialog = page.getByRole('dialog');
        await pressButton(page, event === '已递交' ? '记下已递交' : '记下街道的答复');
        // The receiving office has to be entered only once.
        if (event === '已递交') await dialog.getByLabel('受理单位', { exact: true }).fill('南湖街道办事处');
        else await dialog.getByLabel(event).check();
        await dialog.getByRole('textbox').first().fill(text);
        await pressButton(page, '记下来');
        await page.locator('.filing-trail').getByText(event, { exact: true }).waitFor();
      };

      await recordEvent('已递交', '');
      await recordEvent('要求另交材料', '办公用房证明');
      await page.getByText('还差 1 份').waitFor();
      await recordEvent('退回补正', '请另交办公用房证明');
      await inspect(page, 'filing');
      await uploadScan(page, '办公用房证明');

      await page.getByText('系统附上的材料').click();
      for (const [name, most] of Object.entries({
        会议记录和决定: 3,
        明细表: 1,
        当选名单: 1,
        '“选票在哪里”': 1,
        材料清单: 2,
      }))
        expect.soft(await countPrintedPages(page, name), name).toBeLessThanOrEqual(most);

      await recordEvent('准予备案', '南备字第7号');
      await confirmWarnings(page);
      await page.getByRole('dialog').getByRole('button', { name: '公开“已经备案”' }).click();
      await page.getByText('已完成：公开“已经备案”').waitFor();
      await stage.comesTo('filed');

      await openTab(page, '以往的表决');
      await page.locator('.card').getByRole('link', { name: '备案', exact: true }).click();
      const [saved] = await Promise.all([page.waitForEvent('download'), pressButton(page, '下载备案包')]);
      zipped = readFileSync(await saved.path());
      bundle = unzip(zipped);
      expect(saved.suggestedFilename()).toBe('备案包.zip');

      // The community is no longer prompted to hold a first assembly.
      await goTo(page, '今天');
      await page.reload();
      await page.getByRole('link', { name: '看以往的表决' }).waitFor();
      await shoot(page, 'desk-filed');
      expect(await page.locator('main').innerText()).not.toMatch(/还没有表决|筹备期限/);
      await goTo(page, '表决事项');
      await page.getByRole('heading', { name: '沿用上一次的安排' }).waitFor();
      expect(await page.locator('main').innerText()).not.toContain('第一次');
      await shoot(page, 'desk-later-poll');
      await pressButton(page, '从这三项改起');
      await page.getByRole('group', { name: /管理规约/ }).waitFor();
    },
  );

  await consoles.step('the bundle is complete, and all its figures match the certificate', async () => {
    const text = (name: string): string => findFile(bundle, `${name}.html`).toString();
    expect(text('备案材料清单')).toContain('南备字第7号');
    // This test posts only the meeting and result notices and delivers few slips. No other warnings are expected.
    expect(text('备案材料清单')).toContain('【注意】《业主名册公示》还没有定稿和张贴');
    expect(text('备案材料清单').replace(/【注意】(?:《[^》]+》还没有定稿和张贴|\d+ 户没有送达记录)/g, '')).not.toMatch(
      /【缺】|【注意】/,
    );

    expect(text('会议记录和决定')).toMatch(
      /&lt;i&gt;小李[^]*委托代投 1 户[^]*业主孙红梅[^]*收回 9 = 有效 6 \+ 作废 1 \+ 重复 2[^]*第 1 轮一致/,
    );
    expect(unzip(findFile(bundle, 'record.zip')).get('envelopes.jsonl')?.toString()).toContain('"box":"社区服务站"');

    expect(text('送达登记表')).toContain('第 1 号签收表');
    expect(text('送达登记表')).toMatch(/单元402<[^]*家中无人/);
    expect(text('送达登记表')).not.toContain('纸质选票');
    expect(text('异议和答复')).toContain('车位面积不计入');

    expect([...bundle.keys()]).toEqual(
      expect.arrayContaining([
        '签字材料/09-1.jpg',
        '委托与帮扶/03-1.jpg',
        '计票/开箱照片-1.jpg',
        '计票/纸质票计票单.jpg',
        '计票/表决票样张.html',
      ]),
    );
    expect([...bundle.keys()].filter((name) => /^公告.*jpg$/.test(name))).toHaveLength(2);
    await expectCertifiedFigures(await browser.newPage(), bundle, { hasWarning: true });
  });

  await consoles.step('both verifiers accept the record and report how the envelopes were received', async () => {
    expect(verifyRecord(bundle)).toMatchObject({
      verdict: 'valid',
      log: { envelopes: { proxy: 1, guardian: 1, help: 1, afterwards: 2 } },
    });
    const { page } = await open(browser, program, '/verify');
    await page
      .locator('[type=file]')
      .first()
      .setInputFiles({ name: 'filing.zip', mimeType: 'application/zip', buffer: zipped });
    await page.getByText('其他说明').click({ timeout: 60_000 });
    expect(await page.locator('main').innerText()).toMatch(
      /1 张纸质选票是委托代投[^]*1 张纸质选票是监护人代投[^]*1 张纸质选票是上门帮扶/,
    );
    // Both of the envelopes that were recorded afterwards came from the box.
    expect(await page.locator('main').innerText()).not.toContain('事后补录');
    expect(await page.locator('main').innerText()).toContain('档案检查通过，但有情况需要注意');
  });

  await test.step('the independent tool agrees', (step) => {
    step.skip(!hasIndependentTool, 'needs belenios-tool');
    expectToolToAgree(bundle);
  });
});
