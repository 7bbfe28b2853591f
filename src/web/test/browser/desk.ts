/** Helpers that drive the staff console in a real browser against the real binary. */
import { expect, type Browser, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { importSource } from './import-source.ts';
import { keepPreviewsOpen } from './printer.ts';
import { PASSWORD, type Person, type Program } from './program.ts';
import { axeViolations, shoot } from './site.ts';

export interface Clerk {
  readonly page: Page;
  /** Script errors and CSP violations that the browser reported. */
  readonly complaints: readonly string[];
  /** Requests to any origin other than the service's. */
  readonly outside: readonly string[];
  readonly close: () => Promise<void>;
}

/** Opens one of the service's URLs, such as `/desk#/c/…`, in a new browser context. */
export async function open(
  browser: Browser,
  program: Program,
  address: string,
  context?: BrowserContext,
  setUpPrinting = keepPreviewsOpen,
): Promise<Clerk> {
  const own = context ?? (await browser.newContext({ viewport: { width: 1366, height: 768 }, locale: 'zh-CN' }));
  const page = await own.newPage();
  await setUpPrinting(page);
  const complaints: string[] = [];
  const outside: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (message) => {
    // Chromium also logs 4xx responses, which the page handles itself.
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource'))
      complaints.push(message.text());
  });
  page.on('request', (request) => {
    if (!request.url().startsWith(program.url) && !/^(?:blob|data):/.test(request.url())) outside.push(request.url());
  });
  await page.goto(program.url + address);
  return { page, complaints, outside, close: () => own.close() };
}

/** Signs `person` in and opens a screen, such as `/c/COMMUNITY/roll`. */
export async function sitDown(browser: Browser, program: Program, person: Person, screen = '/'): Promise<Clerk> {
  const context = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    locale: 'zh-CN',
    acceptDownloads: true,
  });
  // The console needs only the cookie from this response.
  const answer = await context.request.post(`${program.url}/api/v1/sessions`, {
    data: { login: person.login, password: PASSWORD },
  });
  expect(answer.status()).toBe(201);
  return open(browser, program, `/desk#${screen}`, context);
}

/**
 * Clicks a link and waits for the new screen, because the previous one remains while it loads and may have the same
 * buttons.
 */
async function follow(link: Locator): Promise<void> {
  await link.click();
  await link.and(link.page().locator('[aria-current]')).waitFor({ state: 'attached' });
}

/** Opens an entry of the menu, and one of its tabs. */
export async function goTo(page: Page, entry: string, tab?: string): Promise<void> {
  const named = (name: string): { name: RegExp } => ({
    name: new RegExp(`^${name}(?: ?\\d+ ?件待办)?$`),
  });
  const link = page.locator('.menu').getByRole('link', named(entry));
  if (!tab || (await link.getAttribute('aria-current')) === null) await follow(link);
  if (tab) await follow(page.getByRole('navigation', { name: entry, exact: true }).getByRole('link', named(tab)));
}

/** Opens a tab through the menu entry that contains it. */
export async function openTab(page: Page, tab: string): Promise<void> {
  const { SCREENS } = await importSource<typeof import('../../src/desk/screens.ts')>('desk/screens.ts');
  const { ENTRIES } = await importSource<typeof import('../../src/desk/frame/menu.ts')>('desk/frame/menu.ts');
  const paths = SCREENS.filter(({ name }) => name.zh === tab).map(({ path }) => path);
  const entry = ENTRIES.find(({ tabs }) => tabs.some((path) => paths.includes(path)))?.name.zh ?? tab;
  await goTo(page, entry);
  // An entry with a single tab has no tab bar.
  await page
    .locator('.page-title')
    .getByText(new RegExp(`^${entry}$`))
    .waitFor();
  if ((await page.locator('.page-head .tabs').count()) > 0) await goTo(page, entry, tab);
}

/** Ticks the box of a step's dialog if it has warnings. */
export async function confirmWarnings(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.locator('.checks, .step-result').first().waitFor();
  if ((await dialog.locator('.checks .found').count()) > 0) await dialog.getByLabel(/的提醒，仍要继续/).check();
}

/** Chooses an independent credential authority in the open dialog. */
export async function chooseAuthority(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.locator('summary', { hasText: '更多' }).click();
  await dialog.getByLabel(/^请独立的制作方/).check();
}

/**
 * Leaves the locks for later, if the open dialog announces a poll that has slips. The tests' service has no https
 * address, so choosing an authority brings a warning, which stops the automatic locks.
 */
export async function postponeLocks(page: Page): Promise<void> {
  if ((await page.getByRole('dialog').getByText('二维码由本系统制作', { exact: true }).count()) > 0)
    await chooseAuthority(page);
}

/** Checks a screen for WCAG violations and horizontal overflow, at phone and laptop sizes. */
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
