/**
 * Records what a released program leaves on people's phones, for released.test.ts. This runs once for each release, as
 * tests/released/README.md describes.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Browser, Locator, Page } from '@playwright/test';
import { readSavedBallot } from '../../src/audit/saved-ballot.ts';
import { enterStair, openDoor, tap, TO_THE_OWNER, visit, waitUntilQueued } from './doors.ts';
import { test } from './fixtures.ts';
import { fillFlat } from './identity.ts';
import { answerAtDoor, drawSignature } from './lists.ts';
import { enter } from './paper-count.ts';
import {
  fillSessionStorage,
  HALF_OF_THE_LINES,
  openCount,
  openPhone,
  Release,
  signInAsChair,
  type SavedPhone,
} from './released.ts';
import { chooseAll, main, openSlip } from './voter.ts';
import { PHOTO } from './voting.ts';

const release = new Release(process.env['YEPIAO_RECORD_RELEASE'] ?? '');

test.beforeAll(() => {
  mkdirSync(release.path('phones'), { recursive: true });
});

async function savePhone(page: Page, name: string): Promise<void> {
  const { origins } = await page.context().storageState({ indexedDB: true });
  const tab = await page.evaluate(() => ({ time: Date.now(), sessionStorage: { ...sessionStorage } }));
  const saved: SavedPhone = { ...tab, origins };
  writeFileSync(release.path(`phones/${name}.json`), `${JSON.stringify(saved)}\n`);
}

async function savePicture(image: Locator, name: string): Promise<void> {
  const dataUrl = await image.evaluate(({ src }: HTMLImageElement) => src);
  writeFileSync(release.path(`phones/${name}.png`), dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64');
}

async function goToDoorsOffline(browser: Browser, state: string): Promise<Page> {
  const { program } = await release.start(state);
  const page = await openPhone(browser, program);
  await page.goto(`${program.url}/doors`);
  await signInAsChair(page);
  await page.getByText('没有信号也能打开这一页').waitFor();

  await enterStair(page, '1栋1单元');
  await page.context().setOffline(true);
  return page;
}

test('records two visits that are waiting for a signal', async ({ browser }) => {
  const page = await goToDoorsOffline(browser, 'open');
  await visit(page, '601', TO_THE_OWNER);

  await openDoor(page, '602');
  await tap(page, /^代收/);
  await page.getByLabel('放进信箱').check();
  const photo = { name: 'door.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') };
  await page.getByLabel('拍一张照片').setInputFiles(photo);
  await page.locator('img').waitFor();
  await tap(page, '记下');

  await waitUntilQueued(page, 2);
  await savePhone(page, 'visits');
});

test('records a response that is waiting for a signal', async ({ browser }) => {
  const page = await goToDoorsOffline(browser, 'estate');
  await answerAtDoor(page, '402', ['同意']);

  await waitUntilQueued(page, 1);
  await savePhone(page, 'response');
});

test('records a petition signature that is waiting for a signal', async ({ browser }) => {
  const { program, community } = await release.start('estate');
  const page = await openPhone(browser, program);
  await release.addCookie(page, program, 'initiator');
  await page.goto(`${program.url}/e/${community}#/petitions/${release.ids.petition}/enter`);

  await fillFlat(page, { building: '2', stair: '1', room: '401' });
  await page.getByLabel('业主姓名').fill('林秀兰');
  await page.getByLabel('现在在这部手机上签').check();
  await drawSignature(page);
  await page.context().setOffline(true);
  await tap(page, '登记');

  await page.getByText('1 个签名存在手机里').waitFor();
  await savePhone(page, 'signature');
});

test('records a ballot that is filled in but not cast', async ({ browser }) => {
  const { program } = await release.start('team_open', ['--test-without', 'sms']);
  const phone = await openPhone(browser, program);
  await release.addCookie(phone, program, 'checked');

  const voter = await openSlip(browser, release.slip('team/slip', program), {}, phone.context());
  await main(voter.page).click();
  await chooseAll(voter);
  await savePhone(voter.page, 'ballot');
});

test('records a paper count that is half typed', async ({ browser }) => {
  const restored = await release.start('counting');
  const page = await openPhone(browser, restored.program);
  await openCount(page, restored);

  await enter(page, HALF_OF_THE_LINES);
  await page.getByRole('heading', { name: '第 1 捆 第 10 张' }).waitFor();
  await savePhone(page, 'count');
});

test('records the picture of a ballot receipt', async ({ browser }) => {
  const { program, poll } = await release.start('open');
  const page = await openPhone(browser, program);

  // The stored ballot was cast on the command line, so hand its receipt to the page that draws the picture.
  const ballot = readSavedBallot(release.text('receipt'));
  const counted = { ...ballot, time: await program.now(), seen: true, about: '青竹园小区第一次业主大会会议' };
  await fillSessionStorage(page, program, { 'yepiao.receipt': JSON.stringify(counted) });

  await page.goto(`${program.url}/v/${poll}`);
  await tap(page, '保存回执图片');
  await savePicture(page.locator('.receipt img'), 'ballot-receipt');
});

test('records the picture of a survey receipt', async ({ browser }) => {
  const { program, community } = await release.start('estate');
  const page = await openPhone(browser, program);
  await release.addCookie(page, program, 'owner');

  await page.goto(`${program.url}/e/${community}#/lists/${release.ids.survey}/own`);
  await savePicture(page.locator('img.kept'), 'survey-receipt');
});
