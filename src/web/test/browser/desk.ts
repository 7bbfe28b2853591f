/** Somebody of the staff at the desk, in a real browser, on top of the real program. */
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { ENTRIES } from '../../src/desk/frame/menu.ts';
import { SCREENS } from '../../src/desk/screens.ts';
import { PASSWORD, type Person, type Program } from './program.ts';
import { axeViolations, shoot } from './site.ts';

export interface Clerk {
  readonly page: Page;
  /** What the browser complained of: scripts that failed, and what the pages' policy refused. */
  readonly complaints: readonly string[];
  /** Requests that left the service's own address. */
  readonly outside: readonly string[];
  readonly close: () => Promise<void>;
}

/** Opens an address of the service in a browser of its own, e.g. `/desk#/c/…`. */
export async function open(
  browser: Browser,
  program: Program,
  address: string,
  context?: BrowserContext,
): Promise<Clerk> {
  const own = context ?? (await browser.newContext({ viewport: { width: 1366, height: 768 }, locale: 'zh-CN' }));
  const page = await own.newPage();
  const [complaints, outside]: [string[], string[]] = [[], []];
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (message) => {
    // Answers of 4xx are the page's business; Chromium writes them down too.
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource'))
      complaints.push(message.text());
  });
  page.on('request', (request) => {
    if (!request.url().startsWith(program.url) && !/^(?:blob|data):/.test(request.url())) outside.push(request.url());
  });
  await page.goto(program.url + address);
  return { page, complaints, outside, close: () => own.close() };
}

/** Somebody who has signed in already opens a screen: `/c/COMMUNITY/roll`. */
export async function sitDown(browser: Browser, program: Program, person: Person, screen = '/'): Promise<Clerk> {
  const context = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    locale: 'zh-CN',
    acceptDownloads: true,
  });
  // The cookie of the answer is all that the desk needs.
  const answer = await context.request.post(`${program.url}/api/v1/sessions`, {
    data: { login: person.login, password: PASSWORD },
  });
  expect(answer.status()).toBe(201);
  return open(browser, program, `/desk#${screen}`, context);
}

/** A poll without an election has this entry under a shorter name. */
const eitherName = (entry: string): string => entry.replace('事项与候选人', '(?:$&|表决事项)');

/** The screen of before stays until the new one's code has arrived, and may have the same buttons. */
async function follow(link: Locator): Promise<void> {
  await link.click();
  await link.and(link.page().locator('[aria-current]')).waitFor({ state: 'attached' });
}

/** Opens an entry of the menu, and one of its tabs. */
export async function goTo(page: Page, entry: string, tab?: string): Promise<void> {
  const named = (name: string): { name: RegExp } => ({ name: new RegExp(`^${eitherName(name)}(?: ?\\d+ ?件待办)?$`) });
  const link = page.locator('.menu').getByRole('link', named(entry));
  if (!tab || (await link.getAttribute('aria-current')) === null) await follow(link);
  if (tab) await follow(page.getByRole('navigation', { name: entry, exact: true }).getByRole('link', named(tab)));
}

/** Opens a tab by way of the entry that has it. */
export async function openTab(page: Page, tab: string): Promise<void> {
  const paths = SCREENS.filter(({ name }) => name.zh === tab).map(({ path }) => path);
  const entry = ENTRIES.find(({ tabs }) => tabs.some((path) => paths.includes(path)))?.name.zh ?? tab;
  await goTo(page, entry);
  // An entry with a single tab shows none.
  await page
    .locator('.page-title')
    .getByText(new RegExp(`^${eitherName(entry)}$`))
    .waitFor();
  if ((await page.locator('.page-head .tabs').count()) > 0) await goTo(page, entry, tab);
}

/** Ticks the box of a step's dialog if it has warnings. */
export async function confirmWarnings(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.locator('.checks').waitFor();
  if ((await dialog.locator('.checks .found').count()) > 0) await dialog.getByLabel(/的提醒，仍要继续/).check();
}

/** Holds a screen to WCAG and to the window's width, on a phone and on a laptop. */
export async function inspect(page: Page, name: string): Promise<void> {
  for (const [width, height] of [
    [360, 640],
    [1366, 768],
  ] as const) {
    await page.setViewportSize({ width, height });
    await shoot(page, `desk-${name}-${width}`);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(width);
    expect(await axeViolations(page), name).toEqual([]);
  }
}
