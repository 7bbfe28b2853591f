/** Tests delivering slips to 200 flats with two offline phones, from printing to the delivery register. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import type { RowOf, Schema } from '../../src/base/asked.ts';
import { readCodes } from './copier.ts';
import { inspect, open, sitDown, type Clerk } from './desk.ts';
import {
  enterStair,
  openDoor,
  PHONE,
  signIn,
  spendEveningOffline,
  openCanvasserPhone,
  tap,
  TO_THE_OWNER,
  visit,
  waitUntilQueued,
  waitUntilSent,
} from './doors.ts';
import { expect, onTestFinished, test } from './fixtures.ts';
import type { Person } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, launchWithDisk, shoot, tooSmall } from './site.ts';
import { idNumber, Stage } from './stage.ts';
import { Stopwatch } from './stopwatch.ts';
import { PHOTO, Voting } from './voting.ts';

/** The rooms in each of Building 5's five stairwells. */
const ROOMS = Array.from({ length: 40 }, (_, at) => `${Math.floor(at / 4) + 1}0${(at % 4) + 1}`);
const STAIRS = [1, 2, 3, 4, 5];

const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

async function inspectPhone(page: Page, name: string): Promise<void> {
  await shoot(page, `doors-${name}`);
  expect([await axeViolations(page), await tooSmall(page)], name).toEqual([[], []]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBe(PHONE.viewport.width);
  // While the page asks for the password, signing in is the main action.
  const main = page.locator('.button.main').first();
  expect(await inSight(main), name).toBe(await main.count());
}

/** Prints the sheet that is shown, and counts its pages. */
async function print(page: Page, name: string): Promise<number> {
  await page.getByText('请先看一遍').waitFor();
  await shoot(page, `sheet-${name}`);
  return (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
}

test('slips are delivered to 200 flats with two offline phones', async ({ browser, program }) => {
  const folder = mkdtempSync(join(tmpdir(), 'yepiao-doors-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  /** The video file for the phone's fake camera. */
  const stubVideo = join(folder, 'stub.mjpeg');

  const stage = await Stage.new(program);
  stage.moreFlats = STAIRS.flatMap((stair) =>
    ROOMS.map((room, at) => `5,${stair},${room},70.00,陈秀兰,${idNumber(stair * 100 + at)},\n`),
  ).join('');
  await stage.toAnnouncement();
  const voting = new Voting(stage);
  onTestFinished(() => voting.close());
  await voting.prepare();
  const canvasser = await stage.chair.brings(stage.community, 'canvasser');
  await stage.chair.ok(
    'PUT',
    `/api/v1/communities/${stage.community}/staff/${canvasser.id}/roles/canvasser/buildings`,
    {
      body: { buildings: ['3', '5'] },
      headers: { 'If-Match': '"1"' },
    },
  );

  let phone: Clerk;
  const clerks: Clerk[] = [];

  function track(clerk: Clerk): Clerk {
    clerks.push(clerk);
    onTestFinished(clerk.close);
    clerk.page.setDefaultTimeout(60_000);
    return clerk;
  }
  const openAsChair = async (screen: string): Promise<Page> =>
    track(await sitDown(browser, program, stage.chair, `/c/${stage.community}/p/${stage.poll}/${screen}`)).page;
  const launchPhone = (offline: boolean) =>
    launchWithDisk(join(folder, 'phone'), { ...PHONE, offline }, [
      '--use-fake-ui-for-media-stream',
      '--use-fake-device-for-media-stream',
      `--use-file-for-fake-video-capture=${stubVideo}`,
    ]);

  await test.step('the chair reprints just two slips', async () => {
    const page = await openAsChair('opening');
    await press(page, '打印通知单');
    await page.getByLabel('省纸').check();
    await page.getByLabel('印哪些').selectOption('3栋2单元');
    await page.getByText('只印其中几户').click();
    for (const room of [/^102 /, /^201 /]) await page.getByLabel(room).check();
    await inspect(page, 'reprint');
    await press(page, '打印 2 户的通知单');
    expect(await print(page, 'again')).toBe(1);
    const codes = [2, 3].flatMap((number) => [
      voting.slip(number),
      voting.slip(number).replace(/.*(.{4})(.{4})$/, '$1-$2'),
    ]);
    expect(await readCodes(page.locator('.sheet-paper .page'), 'again', 'print')).toEqual(codes);
    const { x = 0, y = 0 } = (await page.locator('.stub').first().boundingBox()) ?? {};
    await page.screenshot({
      path: stubVideo,
      type: 'jpeg',
      clip: { x: Math.round(x) - 80, y: Math.round(y), width: 320, height: 240 },
    });
  });

  /** Opens the canvasser's page, running `script` before any of the page's own code. */
  async function openWithScript(script: () => void, userAgent?: string): Promise<Page> {
    const context = await browser.newContext({ ...PHONE, ...(userAgent && { userAgent }) });
    await context.addInitScript(script);
    return track(await open(browser, program, '/doors', context)).page;
  }

  await test.step('lost IndexedDB requests are retried, and a warning appears if none succeeds', async () => {
    const page = await openWithScript(() => {
      const ask = indexedDB.open.bind(indexedDB);
      const lost = (): IDBOpenDBRequest =>
        Object.create(IDBOpenDBRequest.prototype, { addEventListener: { value: () => undefined } }) as IDBOpenDBRequest;
      // All requests are lost at first. Once the test allows it, every second one succeeds.
      let requests = 0;
      indexedDB.open = (name, version) =>
        'answers' in window && (requests += 1) % 2 === 0 ? ask(name, version) : lost();
    });
    await page.getByText('这个浏览器现在存不了记录').waitFor();
    await page.evaluate(() => Reflect.set(window, 'answers', true));
    await tap(page, '再试一次');
    await signIn(page, canvasser);
    await page.getByRole('button', { name: '5栋1单元 还有 40 户' }).waitFor();
    await page.close();
  });

  await test.step('warns when the browser may discard visits or cannot open the page offline', async () => {
    const inWeChat = await openWithScript(() => {
      Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
      navigator.storage.persist = () => Promise.resolve(false);
    }, 'Mozilla/5.0 (iPhone; CPU iPhone OS 14_6 like Mac OS X) Mobile/15E148 MicroMessenger/8.0.5');
    await signIn(inWeChat, canvasser);
    await inWeChat.getByText('浏览器可能清掉没上传的记录').waitFor();
    expect(await inSight(inWeChat.getByText('Safari'))).toBe(1);
    await inWeChat.close();

    const granted = await openWithScript(() => {
      navigator.storage.persist = () => Promise.resolve(true);
    });
    await signIn(granted, canvasser);
    await granted.getByText('只存在这个浏览器里').waitFor();
    expect(await granted.getByText(/Safari|可能清掉/).count()).toBe(0);
    await granted.close();
  });

  await test.step('a lost or stalled session renewal does not require the password', async () => {
    const { page } = track(await openCanvasserPhone(browser, program, canvasser, await browser.newContext(PHONE)));
    await page.addInitScript(() => {
      const later = setTimeout;
      // While the test's flag is set, session requests time out immediately.
      Reflect.set(window, 'setTimeout', (work: () => void, millis?: number) =>
        later(work, millis === 30_000 && sessionStorage.getItem('hurry') ? 200 : millis),
      );
    });

    // Send these requests from outside the page, so that the browser does not receive the new cookie.
    const useCookie = async (headers: Record<string, string>): Promise<number> => {
      const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
      const sent = { cookie, 'yepiao-session': 'refresh', 'yepiao-attempt': headers['yepiao-attempt'] ?? '' };
      return (await fetch(new URL('/api/v1/sessions/refresh', page.url()), { method: 'POST', headers: sent })).status;
    };

    for (const fate of ['lost', 'hangs']) {
      const taken: number[] = [];
      await page.context().route('**/sessions/refresh', async (route) => {
        taken.push(await useCookie(route.request().headers()));
        if (fate === 'lost') await route.abort();
      });
      await page.evaluate(() => sessionStorage.setItem('hurry', 'yes'));
      await page.reload();
      await page.getByText('现在连不上').waitFor();
      await expect.poll(() => taken[0], { timeout: 60_000 }).toBe(201);

      await page.context().unrouteAll({ behavior: 'ignoreErrors' });
      await page.evaluate(() => sessionStorage.removeItem('hurry'));
      const renewed = page.waitForResponse('**/sessions/refresh');
      await (fate === 'lost' ? page.reload() : page.evaluate(() => dispatchEvent(new Event('online'))));
      expect((await renewed).status(), fate).toBe(201);
      await page.getByText('现在连不上').waitFor({ state: 'hidden' });
    }
    await page.close();
  });

  await test.step('200 visits are recorded offline and survive the browser being killed', async () => {
    const context = await launchPhone(false);
    const watch = new Stopwatch();
    await watch.watch(context);
    let { page } = track(await openCanvasserPhone(browser, program, canvasser, context));

    await context.setOffline(true);
    // Offline emulation can end before a page has finished closing, which would let it upload its first visit.
    const cutSignal = (): void => {
      window.fetch = () => Promise.reject(new TypeError('no signal'));
    };
    await context.addInitScript(cutSignal);
    await page.evaluate(cutSignal);

    const slow = await context.newCDPSession(page);
    await slow.send('Emulation.setCPUThrottlingRate', { rate: Number(process.env['YEPIAO_SLOWER'] ?? 1) });
    await watch.measure('40 doors', async () => {
      await enterStair(page, '5栋1单元');
      for (const room of ROOMS) await visit(page, room, room.endsWith('4') ? '没人在家' : TO_THE_OWNER);
    });
    await slow.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    console.log(watch.toString());
    await inspectPhone(page, 'stair');

    for (const stair of STAIRS.slice(1)) {
      // The page is closed between stairwells.
      await page.close();
      ({ page } = track(await open(browser, program, '/doors', context)));
      await enterStair(page, `5栋${stair}单元`);
      await page.locator('.floor').first().waitFor();
      // Clicking from inside the page is much faster. The script keeps clicking while a visit is being saved.
      await page.evaluate(async () => {
        while (!document.querySelector('.floor') || document.querySelector('.door:not(.good)')) {
          document.querySelector<HTMLElement>('.door:not(.good), .button.main')?.click();
          await new Promise((resolve) => setTimeout(resolve, 5));
        }
      });
    }
    await waitUntilQueued(page, 200);

    const { processInfo } = await (await (context.browser() as Browser).newBrowserCDPSession()).send(
      'SystemInfo.getProcessInfo',
    );
    const dead = context.waitForEvent('close');
    for (const { id } of processInfo.filter(({ type }) => type === 'browser')) process.kill(id, 'SIGKILL');
    await dead;
    phone = track(await open(browser, program, '/doors', await launchPhone(true)));
    await waitUntilQueued(phone.page, 200);
    await phone.page.getByRole('button', { name: '5栋1单元 还有 10 户' }).waitFor();
    expect(
      (await stage.chair.ok<Schema<'DoorList'>>('GET', `${stage.path}/doors`)).doors.flatMap(({ visits }) => visits),
    ).toEqual([]);
  });

  await test.step('each delivery is uploaded once, despite a lost response and a second phone in the same stairwell', async () => {
    track(
      await spendEveningOffline(browser, program, stage.members[0] as Person, '5栋1单元', {
        delivered: ['101', '104'],
        nobodyHome: ['204'],
      }),
    );
    await program.wait(13 * 3600);
    await stage.chair.signIn();
    const { page } = phone;
    await page.evaluate(() => {
      const send = window.fetch.bind(window);
      let visits = 0;
      window.fetch = async (request, options) => {
        const answer = await send(request, options);
        if (!answer.url.endsWith('/visits') || (visits += 1) !== 7) return answer;
        throw new TypeError('the signal went');
      };
    });
    await page.context().setOffline(false);
    await page.getByText('要上传，请再登录一次').tap();
    await inspectPhone(page, 'sign-in');
    await signIn(page, canvasser);
    await page.getByText('现在连不上').waitFor();
    await tap(page, '上传并刷新');
    await waitUntilSent(page);

    const { doors } = await stage.chair.ok<Schema<'DoorList'>>('GET', `${stage.path}/doors`);
    expect(doors.flatMap(({ visits }) => visits)).toHaveLength(203);
    type Row = RowOf<'/api/v1/communities/{community}/polls/{poll}/slips/deliveries/list'>;
    const { items } = await stage.chair.ok<{ items: Row[] }>(
      'GET',
      `${stage.path}/slips/deliveries/list?building=5&limit=200`,
    );
    expect(items.map(({ deliveries }) => deliveries.length)).toEqual(
      STAIRS.flatMap((stair) => ROOMS.map((room) => Number(stair > 1 || room === '104' || !room.endsWith('4')))),
    );
    await expect.poll(() => page.getByRole('button', { name: /待核对/ }).count()).toBe(1);
    await inspectPhone(page, 'home');
    await tap(page, /101 待核对/);
    await page.getByText('两条记录对不上').waitFor();
    await inspectPhone(page, 'conflict');
    await tap(page, '返回');
  });

  await test.step('the canvasser scans a stub, collects a signature, photographs a letterbox and sees a rejected visit', async () => {
    const desk = await openAsChair('deliveries');
    await desk.getByLabel(/送达时拍照/).selectOption('unsigned');
    await desk.getByText('已保存。').waitFor();
    const { page } = phone;
    await tap(page, '上传并刷新');
    await page.getByRole('button', { name: '上传并刷新', disabled: false }).waitFor();
    await page.context().setOffline(true);
    await stage.chair.ok('POST', `${stage.path}/voters/8/slip`, { body: { because: 'damaged' } });

    await tap(page, '扫存根');
    await page.getByRole('heading', { name: /3栋2单元102/ }).waitFor();
    await inspectPhone(page, 'door');
    await tap(page, /^代收/);
    for (const choice of ['家人代收', '配偶', '签在手机上']) await page.getByLabel(choice).check();
    await page.getByLabel(/代收人姓名/).fill('钱多多');
    await page.locator('.pad').hover({ position: { x: 30, y: 30 } });
    await page.mouse.down();
    await page.locator('.pad').hover({ position: { x: 200, y: 120 } });
    await page.mouse.up();
    await inspectPhone(page, 'hand-over');
    await tap(page, '记下');
    await page.getByText('对准存根').waitFor();
    await tap(page, '返回');

    await enterStair(page, '3栋2单元');
    await openDoor(page, '201');
    await tap(page, /^代收/);
    await page.getByLabel('放进信箱').check();
    await tap(page, '记下');
    await page.getByText('按规定要拍一张照片').waitFor();
    await page
      .getByLabel('拍一张照片')
      .setInputFiles({ name: 'door.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') });
    await page.locator('img').waitFor();
    await tap(page, '记下');

    await openDoor(page, '202');
    await tap(page, '改天再来');
    await inspectPhone(page, 'appointment');
    await tap(page, /周六/);

    await visit(page, '402', TO_THE_OWNER);
    await visit(page, '301', '要纸质选票');
    await visit(page, '302', TO_THE_OWNER);
    await tap(page, '撤销');
    await waitUntilQueued(page, 7);

    await page.context().setOffline(false);
    await waitUntilQueued(page, 1);
    expect(await page.getByRole('alert').innerText()).toContain('402');
    await inspectPhone(page, 'refused');
    await tap(page, '知道了，删掉');
    await waitUntilSent(page);
    expect((await page.locator('.floor button').allTextContents()).map((text) => text.trim())).toEqual([
      '101 待送',
      '102 ✓ 已送',
      '201 ✓ 已送',
      '202 改天再来',
      '301 要纸质选票',
      '302 待送',
      '401 待送',
      '402 待送',
    ]);

    await tap(page, '返回');
    await tap(page, /退出登录/);
    await page.getByLabel('登录名').waitFor();
    expect(await page.getByText('3栋2单元').count()).toBe(0);
  });

  await test.step('the chair resolves the conflict, prints the list and the register, and drafts the public notice', async () => {
    const page = await openAsChair('deliveries');
    await page.getByText('有 9 户没能送到').waitFor();
    await shoot(page, 'desk-doors');
    await press(page, '这条记错了');
    await page.getByText('待核对').waitFor({ state: 'detached' });

    await page.getByLabel('查看和打印哪个单元').selectOption({ label: '3栋2单元' });
    // A button that was scrolled half under the top bar would count as too small.
    await page.evaluate(() => scrollTo(0, 0));
    await inspect(page, 'doors-stair');
    const [photo] = await Promise.all([page.waitForEvent('download'), press(page, '照片')]);
    expect(await photo.failure()).toBeNull();

    await press(page, '上门名单');
    expect(await print(page, 'list')).toBe(1);
    await press(page, '关闭');

    await press(page, '送达登记表');
    expect(await print(page, 'register')).toBe(1);
    // The layout is portrait because some browsers ignore a request for landscape.
    const [, width = ''] =
      /MediaBox \[0 0 (\d+)/.exec((await page.pdf({ preferCSSPageSize: true })).toString('latin1')) ?? [];
    expect(Math.round((Number(width) / 72) * 25.4)).toBe(210);
    expect(
      await page
        .getByRole('row', { name: /家人代收.*钱多多 配偶/ })
        .locator('path')
        .getAttribute('d'),
    ).toMatch(/^M(\d+ \d+)L(?!\1$)\d+ \d+$/);
    await press(page, '关闭');

    await press(page, '起草送达公告');
    await page.getByRole('heading', { level: 1, name: '送达公告' }).waitFor();
    await shoot(page, 'desk-doors-notice');
  });

  await test.step('an owner asks for a reminder, and the chair reminds a stairwell', async () => {
    await voting.opens();
    const link = new URL(voting.slip(1));
    const owner = track(await open(browser, program, link.pathname + link.hash)).page;
    await press(owner, '晚点再投，到时提醒我');
    await owner.getByText('会发短信提醒您').waitFor();
    const page = await openAsChair('turnout');
    await page.getByText('1 位业主要了提醒').click();
    await page
      .getByRole('row', { name: /3栋2单元/ })
      .getByRole('button')
      .click();
    await press(page, '发送');
    await page.getByRole('row', { name: /3栋2单元.*08:00/ }).waitFor();
    await shoot(page, 'desk-reminders');
    expect(clerks.flatMap(({ complaints, outside }) => [...complaints, ...outside])).toEqual([]);
  });

  await test.step('a lost slip returns to the canvasser’s list with the owner’s preferred time', async () => {
    const { doors } = await stage.chair
      .signIn()
      .then(() => stage.chair.ok<{ doors: Schema<'Door'>[] }>('GET', `${stage.path}/doors`));
    const door = doors.find(
      ({ building, state, visits }) => building === '5' && state === 'handed_over' && visits.length === 1,
    );
    const { page } = track(await openCanvasserPhone(browser, program, canvasser));
    await enterStair(page, `5栋${door?.stair}单元`);
    await openDoor(page, door?.room ?? '');
    await tap(page, '通知单丢了');
    await page.getByText('业主要补通知单').waitFor();
    await shoot(page, 'doors-slip-lost');
    await tap(page, '返回');
    await page.getByRole('button', { name: `${door?.room} 通知单丢了` }).waitFor();
    await tap(page, '返回');
    await page.getByRole('button', { name: /通知单丢了.*19:00 前送到/ }).waitFor();
    expect(await page.locator('.card.list button').first().innerText()).toContain('通知单丢了');
    await shoot(page, 'doors-slip-lost-list');
  });

  await test.step('a phone with data saved before consultations existed still opens and uploads its visit', async () => {
    const { page } = track(await openCanvasserPhone(browser, program, canvasser));
    await page.context().setOffline(true);

    const { doors } = await stage.chair
      .signIn()
      .then(() => stage.chair.ok<{ doors: Schema<'Door'>[] }>('GET', `${stage.path}/doors`));
    const ids = { community: stage.community, poll: stage.poll };
    const visit = {
      id: 'ab'.repeat(16),
      number: doors[0]?.number,
      outcome: 'wants_help',
      at: new Date(await program.now()).toISOString(),
    };

    // The old format is spelled out here, because the page's own types change over time.
    const snapshot = {
      account: canvasser.id,
      name: '王小明',
      login: canvasser.login,
      skew: 0,
      rounds: [{ ...ids, title: '首次会议', photoRule: 'never', doors }],
    };
    const waiting = { visit, account: canvasser.id, ...ids, flat: '3栋2单元101' };
    await page.evaluate(
      async (stored) => {
        const request = indexedDB.open('yepiao.doors', 1);
        await new Promise((resolve) => (request.onsuccess = resolve));
        const both = request.result.transaction(['snapshot', 'taps'], 'readwrite');
        both.objectStore('snapshot').put(stored.snapshot, 'own');
        both.objectStore('taps').add(stored.waiting);
        await new Promise((resolve) => (both.oncomplete = resolve));
      },
      { snapshot, waiting },
    );

    await page.reload();
    await waitUntilQueued(page, 1);
    await page.getByRole('button', { name: '3栋2单元101 要人帮忙' }).waitFor();

    await page.context().setOffline(false);
    await waitUntilSent(page);
    const now = await stage.chair.ok<{ doors: Schema<'Door'>[] }>('GET', `${stage.path}/doors`);
    expect(now.doors[0]?.visits.map(({ id }) => id)).toContain(visit.id);
  });
});
