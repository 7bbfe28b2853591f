/** Helpers that drive the canvasser's page, `/doors`, against the real binary. */
import { expect, type Browser, type BrowserContext, type Page } from '@playwright/test';
import { open, type Clerk } from './desk.ts';
import { makeOld } from './oldest.ts';
import { PASSWORD, type Person, type Program } from './program.ts';

export const PHONE = { viewport: { width: 360, height: 640 }, locale: 'zh-CN', hasTouch: true, isMobile: true };
export const TO_THE_OWNER = '交给本人，已签存根';

/** Uses the mouse, because the page would ignore such fast touches as accidental double taps. */
export const tap = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).first().click();
export const openDoor = (page: Page, room: string): Promise<void> => tap(page, new RegExp(`^${room} `));
export const enterStair = (page: Page, stair: string): Promise<void> => tap(page, new RegExp(`^${stair} `));
export const waitUntilSent = (page: Page): Promise<void> => page.getByText('都已上传').waitFor({ timeout: 150_000 });
export const waitUntilQueued = (page: Page, taps: number): Promise<void> =>
  expect.poll(() => page.locator('.queue').innerText(), { timeout: 60_000 }).toBe(`${taps} 条存在手机里，待上传`);

export async function signIn(page: Page, person: Person): Promise<void> {
  await page.getByLabel('登录名').fill(person.login);
  await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await tap(page, '登录');
}

/** Opens the page on an old phone while it is online. */
export async function openCanvasserPhone(
  browser: Browser,
  program: Program,
  person: Person,
  context?: BrowserContext,
): Promise<Clerk> {
  const own = context ?? (await browser.newContext(PHONE));
  await makeOld(own);
  const clerk = await open(browser, program, '/doors', own);
  clerk.page.setDefaultTimeout(60_000);
  await signIn(clerk.page, person);
  await clerk.page.getByText('没有信号也能打开这一页').waitFor();
  return clerk;
}

/** Records a visit in the current stairwell. `outcome` is the button's text. */
export async function visit(page: Page, room: string, outcome: string): Promise<void> {
  await openDoor(page, room);
  await tap(page, outcome);
  await page.locator('.floor').first().waitFor();
}

/** Records deliveries and failed visits in one stairwell while offline, and waits until all are uploaded. */
export async function spendEveningOffline(
  browser: Browser,
  program: Program,
  person: Person,
  stair: string,
  rooms: { delivered: readonly string[]; nobodyHome: readonly string[] },
): Promise<Clerk> {
  const clerk = await openCanvasserPhone(browser, program, person);
  const { page } = clerk;
  await page.context().setOffline(true);
  await enterStair(page, stair);
  for (const room of rooms.delivered) await visit(page, room, TO_THE_OWNER);
  for (const room of rooms.nobodyHome) await visit(page, room, '家里没人');
  await waitUntilQueued(page, rooms.delivered.length + rooms.nobodyHome.length);
  await page.context().setOffline(false);
  await waitUntilSent(page);
  return clerk;
}
