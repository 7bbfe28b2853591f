/** Tests delivering slips to 200 flats with two offline phones, and approving owners at the door or by phone. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { readWhole } from '../../src/desk/whole.ts';
import { aimCamera } from './camera.ts';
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
import type { Person, Program } from './program.ts';
import { RegisteredOwners } from './registered-owner.ts';
import { inSight } from './sight.ts';
import { axeViolations, launchWithDisk, shoot, tooSmall } from './site.ts';
import { idNumber, OWNERS, Stage } from './stage.ts';
import { Stopwatch } from './stopwatch.ts';
import { PHOTO, Voting } from './voting.ts';

/** The rooms in each of Building 5's five stairwells. */
const ROOMS = Array.from({ length: 40 }, (_, at) => `${Math.floor(at / 4) + 1}0${(at % 4) + 1}`);
const STAIRS = [1, 2, 3, 4, 5];

const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

async function inspectPhone(page: Page, name: string): Promise<void> {
  await shoot(page, `doors-${name}`);
  expect.soft([await axeViolations(page), await tooSmall(page)], name).toEqual([[], []]);
  expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), name).toBe(PHONE.viewport.width);
  const main = page.locator('.button.main').first();
  expect.soft(await inSight(main), name).toBe(await main.count());
}

type Home = Schema<'VoterHome'>;

async function listHomes(stage: Stage): Promise<Home[]> {
  return readWhole((cursor) =>
    stage.chair.ok('GET', `${stage.path}/homes?limit=200${cursor ? `&cursor=${encodeURIComponent(cursor)}` : ''}`),
  );
}

async function appointCanvasser(stage: Stage, buildings: string[]): Promise<Person> {
  const canvasser = await stage.chair.brings(stage.community, 'canvasser');
  await stage.chair.ok(
    'PUT',
    `/api/v1/communities/${stage.community}/staff/${canvasser.id}/roles/canvasser/buildings`,
    {
      body: { buildings },
      headers: { 'If-Match': '"1"' },
    },
  );
  return canvasser;
}

const readCells = async (page: Page): Promise<string[]> =>
  (await page.locator('.floor button').allTextContents()).map((text) => text.trim());

/** Returns the text of everything that the page has stored in IndexedDB. */
const readStored = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const request = indexedDB.open('yepiao.doors', 1);
    await new Promise((resolve) => (request.onsuccess = resolve));
    const transaction = request.result.transaction(['snapshot', 'taps']);
    const reads = ['snapshot', 'taps'].map((name) => transaction.objectStore(name).getAll());
    await new Promise((resolve) => (transaction.oncomplete = resolve));
    request.result.close();
    return JSON.stringify(reads.map(({ result }): unknown => result));
  });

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
  const canvasser = await appointCanvasser(stage, ['3', '5']);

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
    await page.getByRole('button', { name: '5栋1单元 还有 40 户要送' }).waitFor();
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
      for (const room of ROOMS) await visit(page, room, room.endsWith('4') ? '家里没人' : TO_THE_OWNER);
    });
    await slow.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    console.log(watch.toString());
    await inspectPhone(page, 'stair');

    // She had the slip with her when nobody was in, so the server would refuse her approval.
    await openDoor(page, ROOMS.find((room) => room.endsWith('4')) ?? '');
    await page.getByRole('button', { name: /^撤销.*家里没人/ }).waitFor();
    await expect(page.getByRole('button', { name: '扫业主手机上的码' })).toHaveCount(0);
    await tap(page, '返回');

    for (const stair of STAIRS.slice(1)) {
      // The page is closed between stairwells.
      await page.close();
      ({ page } = track(await open(browser, program, '/doors', context)));
      await enterStair(page, `5栋${stair}单元`);
      await page.locator('.floor').first().waitFor();
      // Clicking from inside the page is much faster. The script keeps clicking while a visit is being saved.
      await page.evaluate(async () => {
        while (!document.querySelector('.stair-head')?.textContent.includes('要找')) {
          document.querySelector<HTMLElement>('.door.todo, main > .button.main')?.click();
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
    await phone.page.getByRole('button', { name: '5栋1单元 还有 10 户要送' }).waitFor();
    expect((await listHomes(stage)).flatMap(({ visits }) => visits)).toEqual([]);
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
    await page.getByRole('heading', { name: '请再登录一次' }).waitFor();
    await inspectPhone(page, 'sign-in');
    await signIn(page, canvasser);
    await page.getByText('现在连不上').waitFor();
    await tap(page, '上传并刷新');
    await waitUntilSent(page);

    const homes = await listHomes(stage);
    expect(homes.flatMap(({ visits }) => visits)).toHaveLength(203);
    expect(homes.filter(({ building }) => building === '5').map(({ delivery }) => delivery === 'handed_over')).toEqual(
      STAIRS.flatMap((stair) => ROOMS.map((room) => stair > 1 || room === '104' || !room.endsWith('4'))),
    );
    await inspectPhone(page, 'home');
    await enterStair(page, '5栋1单元');
    await expect.poll(() => page.getByRole('button', { name: /记录对不上/ }).count()).toBe(1);
    await tap(page, '101 记录对不上');
    await page.getByText('两条记录对不上').waitFor();
    await inspectPhone(page, 'conflict');
    await tap(page, '返回');
    await tap(page, '返回');
  });

  await test.step('the canvasser scans a stub, collects a signature, photographs a letterbox and sees a rejected visit', async () => {
    await stage.chair.ok('POST', `${stage.path}/doors/photo-rule`, { body: { photo_rule: 'unsigned' } });
    const { page } = phone;
    await tap(page, '上传并刷新');
    await page.getByRole('button', { name: '上传并刷新', disabled: false }).waitFor();
    await page.context().setOffline(true);
    await stage.chair.ok('POST', `${stage.path}/voters/8/slip`, { body: { because: 'damaged' } });

    await tap(page, /^扫存根/);
    await page.getByRole('heading', { name: /3栋2单元102/ }).waitFor();
    await inspectPhone(page, 'door');
    expect(await inSight(page.getByRole('button', { name: '家里没人' }))).toBe(1);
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

    await visit(page, '202', '人在外地');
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
    expect(await readCells(page)).toEqual([
      '101 要送通知单',
      '102 已送通知单',
      '201 已送通知单',
      '202 人在外地',
      '301 要纸质选票',
      '302 要送通知单',
      '401 要送通知单',
      '402 要送通知单',
    ]);

    await tap(page, '返回');
    await tap(page, /退出登录/);
    await page.getByLabel('登录名').waitFor();
    expect(await page.getByText('3栋2单元').count()).toBe(0);
  });

  await test.step('a lost slip returns to the canvasser’s list with the promised time', async () => {
    const door = (await listHomes(stage)).find(
      ({ building, delivery, visits }) => building === '5' && delivery === 'handed_over' && visits.length === 1,
    );
    const { page } = track(await openCanvasserPhone(browser, program, canvasser));
    await enterStair(page, `5栋${door?.stair}单元`);
    await openDoor(page, door?.room ?? '');
    await tap(page, '通知单丢了');
    await page.getByText('业主要补通知单').waitFor();
    await shoot(page, 'doors-slip-lost');
    await tap(page, '返回');
    await page.getByRole('button', { name: `${door?.room} 要补通知单` }).waitFor();
    await tap(page, '返回');
    await page.getByRole('button', { name: /要补通知单.*前送到/ }).waitFor();
    expect(await page.locator('.card.list button').first().innerText()).toContain('要补通知单');
    await shoot(page, 'doors-slip-lost-list');
    expect(clerks.flatMap(({ complaints }) => complaints)).toEqual([]);
  });

  await test.step('a phone with data saved before consultations existed still opens and uploads its visit', async () => {
    const { page } = track(await openCanvasserPhone(browser, program, canvasser));
    await page.context().setOffline(true);

    const doors = [{ number: 1, building: '3', stair: '2', room: '101', name: '王**', state: 'waiting', visits: [] }];
    const ids = { community: stage.community, poll: stage.poll };
    const visit = {
      id: 'ab'.repeat(16),
      number: 1,
      outcome: 'nobody_home',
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
    await enterStair(page, '3栋2单元');
    expect(await readCells(page)).toEqual(['101 没人，再去']);

    await page.context().setOffline(false);
    await waitUntilSent(page);
    expect((await listHomes(stage))[0]?.visits.map(({ id }) => id)).toContain(visit.id);
  });

  expect(clerks.flatMap(({ outside }) => outside)).toEqual([]);
});

async function prepareCanvasser(browser: Browser, program: Program) {
  const owners = await RegisteredOwners.prepare(program);
  const { stage } = owners;
  const canvasser = await appointCanvasser(stage, ['3']);
  await stage.chair.ok('PUT', `${stage.path}/staff/${canvasser.id}/roles/canvasser`);
  await owners.openVoting();

  const { page, close } = await openCanvasserPhone(browser, program, canvasser);
  onTestFinished(close);
  page.setDefaultTimeout(20_000);
  return { owners, stage, canvasser, page };
}

async function refreshStair(page: Page): Promise<void> {
  await tap(page, '上传并刷新');
  await page.getByRole('button', { name: '上传并刷新', disabled: false }).waitFor();
  await enterStair(page, '3栋2单元');
}

test('a canvasser approves owners at the door and by phone', async ({ browser, program, request }) => {
  const { owners, stage, page } = await prepareCanvasser(browser, program);
  const requestDigits = async ({ key }: { key: string }): Promise<string> => {
    const path = `/api/v1/public/communities/${stage.community}/owner/check-requests`;
    return (await program.ok<{ serial: string }>('POST', path, { body: { key } })).serial;
  };

  await stage.chair.ok('POST', `${stage.path}/homes/deliveries`, {
    body: { voters: [1, 2, 3, 4, 6], how: 'letterbox' },
  });
  await owners.voting.vote(1, [[1, 0, 0]]);
  await owners.reject(await owners.register(request, 6, 'photo'));
  const remote = await owners.register(request, 5, 'no_slip');
  await refreshStair(page);

  await test.step('the count is that of the marked cells', async () => {
    await visit(page, '201', '要纸质选票');
    await visit(page, '202', '不想参加');
    await visit(page, '102', '家里没人');
    await waitUntilSent(page);
    expect(await readCells(page)).toEqual([
      '101 已参加',
      '102 没人，再去',
      '201 要纸质选票',
      '202 不想参加',
      '301 等电话核对',
      '302 照片退回',
      '401 要送通知单',
      '402 要送通知单',
    ]);
    await expect(page.locator('.door.todo')).toHaveCount(5);
    await expect(page.locator('.stair-head b')).toHaveText('还有 5 户要找');
    await inspectPhone(page, 'homes');
  });

  await test.step('the code on a flat’s screen opens its registration, and the canvasser scans the owner’s phone', async () => {
    await openDoor(page, '102');
    await inspectPhone(page, 'flat');
    const [link = ''] = await readCodes(page.locator('.invite'), 'invite', 'print');
    const owner = await (await browser.newContext(PHONE)).newPage();
    onTestFinished(() => owner.context().close());
    await owner.goto(link);
    await expect(owner.getByLabel('房号')).toHaveValue('3栋2单元102');
    await owner.getByLabel(/业主姓名/).fill(OWNERS[1][1]);
    await owner.locator('.button.main').click();
    await tap(owner, /当面或视频核对/);

    await aimCamera(page, owner.locator('svg.code'));
    await tap(page, '扫业主手机上的码');
    await expect(page.locator('.on-roll strong')).toHaveText(OWNERS[1][1]);
    await inspectPhone(page, 'approval');
    await tap(page, '是本人');
    await tap(page, '完成');
    await expect(page.locator('.door-owner .tag')).toHaveText('已登记');
    await tap(page, '返回');
  });

  await test.step('whoever delivered the slip is refused, even if the delivery was recorded offline', async () => {
    const digits = await requestDigits(await owners.register(request, 7, 'no_slip'));
    await page.context().setOffline(true);
    await visit(page, '401', TO_THE_OWNER);
    await page.evaluate(() => (navigator.mediaDevices.getUserMedia = () => new Promise(() => undefined)));
    await tap(page, /^扫存根/);
    await page.getByLabel(/12 位/).fill(digits);
    await expect(page.getByRole('alert')).toContainText('要有信号');

    await page.context().setOffline(false);
    await tap(page, '再试一次');
    await expect(page.getByRole('alert')).toContainText('通知单');
    await tap(page, '返回');
  });

  await test.step('a call approves only the home that was called, and its number is not stored', async () => {
    await openDoor(page, '301');
    await tap(page, '给业主打电话');
    await inspectPhone(page, 'call');
    await tap(page, '打名册上的电话');
    const number = OWNERS[4][2];
    await expect(page.getByRole('link', { name: number })).toHaveAttribute('href', new RegExp(`^tel:.*${number}$`));

    await page.getByLabel(/12 位/).fill(await requestDigits(await owners.register(request, 4, 'no_slip')));
    await expect(page.getByRole('alert')).toContainText('是3栋2单元202的');
    await page.getByLabel(/12 位/).fill(await requestDigits(remote));
    await page.getByLabel('电话', { exact: true }).check();
    await page.getByText('要两位工作人员各核对一次').waitFor();
    await inspectPhone(page, 'call-approval');

    const sent = page.waitForRequest('**/check-requests/confirm');
    await tap(page, '是本人');
    expect((await sent).postDataJSON()).toMatchObject({ method: 'call' });
    await tap(page, '完成');
    expect(await readStored(page)).not.toMatch(new RegExp(`${number}|${OWNERS[4][1]}`));
  });
});

test('the list leaves the phone, but unsent visits stay', async ({ browser, program }) => {
  const { stage, canvasser, page } = await prepareCanvasser(browser, program);
  const holdsList = async (): Promise<boolean> => (await readStored(page)).includes('"room"');

  await test.step('an expired session asks for the password in place of the list', async () => {
    await program.wait(13 * 3600);
    await page.reload();
    await page.getByRole('heading', { name: '请再登录一次' }).waitFor();
    await expect(page.getByText('都已上传')).toBeHidden();
    await expect(page.getByText('3栋2单元')).toBeHidden();
    await signIn(page, canvasser);
    await waitUntilSent(page);
  });

  await test.step('signing out in the console erases the list', async () => {
    await page.goto(`${program.url}/desk`);
    await page.locator('.person-menu').click();
    await tap(page, '退出');
    await page.getByLabel('登录名').waitFor();
    expect(await holdsList()).toBe(false);
    await page.goto(`${program.url}/doors`);
    await signIn(page, canvasser);
  });

  await test.step('signing out warns of unsent visits', async () => {
    await page.context().route('**/visits', (route) => route.abort());
    await enterStair(page, '3栋2单元');
    await visit(page, '101', TO_THE_OWNER);
    await tap(page, '返回');
    await tap(page, /退出登录/);
    await expect(page.getByRole('alert')).toContainText('还有记录没有上传');
    expect(await holdsList()).toBe(true);

    await tap(page, '还是退出');
    await page.getByLabel('登录名').waitFor();
    expect(await holdsList()).toBe(false);
    await page.context().unrouteAll();
    await signIn(page, canvasser);
    await expect.poll(() => page.getByRole('button', { name: '3栋2单元 还有 8 户要找' }).count()).toBe(1);
    await waitUntilSent(page);
  });

  await test.step('an offline phone erases the list when voting ends', async () => {
    await page.context().setOffline(true);
    await enterStair(page, '3栋2单元');
    await visit(page, '102', TO_THE_OWNER);
    await page.clock.setSystemTime(Date.now() + 60 * 86_400_000);
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    await expect.poll(holdsList).toBe(false);
    await waitUntilQueued(page, 1);

    await page.context().setOffline(false);
    await waitUntilSent(page);
    await stage.chair.signIn();
    expect((await listHomes(stage)).slice(0, 3).map(({ visits }) => visits.length)).toEqual([1, 1, 0]);
  });
});
