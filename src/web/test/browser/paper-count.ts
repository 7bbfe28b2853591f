/** Helpers for two tellers who issue, collect and count paper ballots in the browser. */
import { expect, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { openTab } from './desk.ts';
import { findLink, pressButton, printSheet, SCAN } from './story.ts';

export interface Paper {
  readonly serial: string;
  readonly area: string;
  /** Everything that is printed on its label. */
  readonly label: string;
}

/** Types wherever the cursor is, as a barcode scanner does. */
export async function enter(page: Page, texts: readonly string[]): Promise<void> {
  await page.locator('input:focus').waitFor();
  for (const text of texts) {
    if (text) await page.keyboard.insertText(text);
    await page.keyboard.press('Enter');
  }
}

export async function uploadScan(page: Page, name: string): Promise<void> {
  const group = page.getByRole('group', { name, exact: true });
  await group.locator('input').setInputFiles(SCAN);
  await group.getByRole('button', { name: /文件 1|1 个文件/ }).waitFor();
}

/** Follows a task's link if the page shows one, and uses the menu otherwise. */
async function openScreen(page: Page, path: string, tab: string): Promise<void> {
  if (page.url().endsWith(`/${path}`)) return;

  if (await findLink(page, path).isVisible()) await findLink(page, path).click();
  else await openTab(page, tab);
}

/**
 * Prints the ballots of some stairwells or flats, named as on the screen, or else of every home. `inspect` runs while
 * each print job is shown. The hand-out then opens by itself.
 */
export async function printPapers(
  teller: Page,
  names: readonly string[] = ['全选'],
  inspect?: (count: number) => Promise<void>,
): Promise<Paper[]> {
  await openScreen(teller, 'homes', '各户');
  await teller.getByRole('checkbox', { name: '全选' }).waitFor();

  // A paper-only poll starts with every home selected.
  const rows = teller.locator('.home-rows');
  await expect(rows).not.toHaveAttribute('aria-busy', 'true');
  for (const name of names) await teller.getByRole('checkbox', { name, exact: true }).check();
  await expect(rows).not.toHaveAttribute('aria-busy', 'true');

  const papers: Paper[] = [];
  const button = teller.getByRole('button', { name: /^打印 \d+ 张纸质选票/ });
  do {
    await button.click();
    await teller.locator('.serial').first().waitFor();
    const serials = await teller.locator('.serial').allInnerTexts();
    const areas = await teller.locator('.label ~ .mark span').allInnerTexts();
    const labels = await teller.locator('.sheet-paper .label').allInnerTexts();
    for (const [index, serial] of serials.entries())
      papers.push({ serial, area: areas[index]?.replace(/[^\d.]/g, '') ?? '', label: labels[index] ?? '' });
    await inspect?.(serials.length);
    await printSheet(teller);
  } while (await button.isVisible());

  await teller.waitForURL(/\/papers$/);
  return papers;
}

/** Follows `printPapers`. `stairs` are named as on the screen, such as `1栋2单元`. */
export async function handOver(teller: Page, stairs: readonly string[]): Promise<void> {
  await openScreen(teller, 'papers', '纸质选票');
  for (const stair of stairs) {
    const group = teller.getByRole('group', { name: stair, exact: true });
    await teller.locator('.paper-row').first().waitFor();
    if (!(await group.isVisible()))
      await teller.getByLabel('登记哪一栋').selectOption({ label: stair.replace(/\d+单元$/, '') });

    await group.getByLabel(/上传签收表/).setInputFiles(SCAN);
    await group.getByRole('button', { name: /文件 1/ }).waitFor();
  }
}

async function listBoxes(teller: Page): Promise<Locator[]> {
  if (!/\/(?:envelopes|count)$/.test(teller.url())) await findLink(teller, 'envelopes').click();
  await teller.locator('.ballot-box').first().waitFor();
  return teller.locator('.ballot-box').all();
}

/** Both tellers confirm that the first box holds `count` envelopes, and that any others are empty. */
export async function confirmBoxes(first: Page, second: Page, count: number): Promise<void> {
  for (const [index, box] of (await listBoxes(first)).entries()) {
    await box.getByLabel(/里面有几(?:个信封|张票)/).fill(String(index === 0 ? count : 0));
    await first.keyboard.press('Enter');
    await box.getByText('等另一位计票人确认').waitFor();
  }

  for (const box of await listBoxes(second)) {
    await box.getByRole('button', { name: '我是另一位，确认无误' }).click();
    await box.getByText(/都扫完了|还差/).waitFor();
  }
}

export async function recordOpening(teller: Page): Promise<void> {
  await teller.getByLabel(/^见证人/).fill('街道赵书记\n业主孙红梅');
  await teller.getByLabel('封条完好').check();
  await pressButton(teller, '登记开箱');
  await teller.locator('.count-head').waitFor();
}

/** Starts from Today. `second`, who issued no ballots, scans the envelopes and records the opening. */
export async function emptyBox(first: Page, second: Page, serials: readonly string[]): Promise<void> {
  await confirmBoxes(first, second, serials.length);
  for (const handful of splitIntoBundles(serials)) {
    await enter(second, handful);
    await second.locator('.verdict.good', { hasText: handful[handful.length - 1] ?? '' }).waitFor();
    expect(await second.locator('.scan-history .complaint').count()).toBe(0);
  }

  await uploadScan(second, '开箱照片');
  await recordOpening(second);
}

export const splitIntoBundles = <T>(papers: readonly T[]): T[][] =>
  Array.from({ length: Math.ceil(papers.length / 25) }, (_, index) => papers.slice(index * 25, (index + 1) * 25));

/** Presses Enter to get the bundle's check code, and again once it is written on the cover. */
export async function writeCover(teller: Page): Promise<string> {
  await enter(teller, ['']);
  const code = await teller.locator('.check-code').innerText();
  await enter(teller, ['']);
  return code;
}

/** Types each ballot's line as the typist of a count that is read aloud, and returns the codes on the covers. */
export async function typeAloud(typist: Page, lines: readonly string[]): Promise<string[]> {
  await typist.locator('.count-entry').waitFor();

  const covers: string[] = [];
  for (const bundle of splitIntoBundles(lines)) {
    await enter(typist, bundle);
    covers.push(await typist.locator('.check-code').innerText());
    await enter(typist, ['']);
  }
  return covers;
}

/** `typist` enters the lines once, and `reader` confirms them. She ends up with the tally sheet to print. */
async function countAloud(typist: Page, reader: Page, lines: readonly string[]): Promise<void> {
  const covers = await typeAloud(typist, lines);

  // The two have a browser each here, whereas real tellers share the one that holds the entries.
  const entries = await typist.evaluate(() =>
    Object.entries<string>(localStorage).filter(([name]) => name.startsWith('yepiao.count.')),
  );
  await reader.evaluate((stored) => void Object.assign(localStorage, Object.fromEntries(stored)), entries);
  await pressButton(typist, '交上我的计票');

  await reader.getByRole('heading', { name: '核对第 1 捆' }).waitFor();
  await enter(reader, covers);
  await pressButton(reader, '确认合计');
}

export async function chooseDoubleEntry(teller: Page): Promise<void> {
  await pressButton(teller, '改为两人各录一遍');
  await teller.getByText('把每一捆各录一遍').waitFor();
}

/** Enters each ballot's line as the first teller, and returns the codes on the covers. */
export async function enterFirst(teller: Page, lines: readonly string[]): Promise<string[]> {
  await teller.locator('.count-entry').waitFor();

  const covers: string[] = [];
  for (const bundle of splitIntoBundles(lines)) {
    await enter(teller, bundle);
    covers.push(await writeCover(teller));
  }
  return covers;
}

/** In a double entry, both tellers enter the same lines and submit. `first` ends up with the tally sheet to print. */
export async function countTwice(first: Page, second: Page, lines: readonly string[]): Promise<void> {
  const covers = await enterFirst(first, lines);
  await second.locator('.count-entry').waitFor();
  for (const [index, bundle] of splitIntoBundles(lines).entries())
    await enter(second, [...bundle, covers[index] ?? '']);

  await pressButton(second, '交上我的计票');
  await pressButton(first, '交上我的计票');
}

export async function sealSheet(uploader: Page, reviewer: Page): Promise<void> {
  await pressButton(uploader, '打印计票单');
  await printSheet(uploader);
  await uploader.getByLabel(/上传签好字的/).setInputFiles(SCAN);

  for (const name of ['看上传的计票单', '看过了，封存']) await pressButton(reviewer, name);
  await reviewer.getByText('计票单已封存').waitFor();
}

/** Follows `emptyBox`. They count every paper with the same `marks`, one for each item, and seal the tally sheet. */
export async function countPapers(
  first: Page,
  second: Page,
  papers: readonly Paper[],
  marks: readonly string[],
): Promise<void> {
  const lines = papers.map(({ area }) => [area, ...marks].join(' '));
  await countAloud(first, second, lines);
  await sealSheet(second, first);
}

/** Runs in the page, because Playwright cannot read the body of a cloned request. */
function reportBodies(): void {
  const send = window.fetch.bind(window);
  window.fetch = async (input, init) => {
    const request = new Request(input, init);
    const body = await request.clone().text();
    if (body && !request.url.includes('/api/v1/sessions'))
      await (globalThis as unknown as { noteBody: (body: string) => Promise<void> }).noteBody(body);
    return send(request);
  };
}

/** Returns a list that collects the bodies of the browser's requests, apart from those that sign in. */
export async function collectBodies(context: BrowserContext): Promise<string[]> {
  const bodies: string[] = [];
  await context.exposeFunction('noteBody', (body: string) => bodies.push(body));
  await context.addInitScript(reportBodies);
  return bodies;
}
