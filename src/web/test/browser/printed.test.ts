/** Checks that printouts fit on A4 without clipped content, bad page breaks or wasted pages. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from '@playwright/test';
import { readCodes } from './copier.ts';
import { expect, test } from './fixtures.ts';

interface Block {
  /** In millimetres. */
  readonly height: number;
  /** How far the content overflows the block. */
  readonly over: number;
}

/** The ballot link on the slips in these files. */
const LINK = 'https://vote.example.cn/v/o3JHbEwRLoXJh1o3JHbEwR#My9nJ-ruuhJC-Dt8gP-ZhGg1C.ABCD1234';

async function load(browser: Browser, name: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: Math.round((210 / 25.4) * 96), height: 1000 } });
  await page.emulateMedia({ media: 'print' });
  await page.setContent(
    readFileSync(fileURLToPath(new URL(`../../../../tests/data/printed/${name}`, import.meta.url)), 'utf8'),
  );
  return page;
}

/**
 * Prints a file from `tests/data/printed`. Returns the page count and the printed sizes of the blocks that match
 * `kind`.
 */
async function print(browser: Browser, name: string, kind: string): Promise<{ pages: number; blocks: Block[] }> {
  const page = await load(browser, name);
  const blocks = await page.locator(kind).evaluateAll((all) => {
    const millimetres = (pixels: number): number => (pixels / 96) * 25.4;
    return all.map((own) => {
      const { height, bottom } = own.getBoundingClientRect();
      const lowest = Math.max(...[...own.querySelectorAll('*')].map((part) => part.getBoundingClientRect().bottom));
      return { height: millimetres(height), over: millimetres(lowest - bottom) };
    });
  });
  const pdf = await page.pdf({ preferCSSPageSize: true });
  await page.close();
  return { pages: pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0, blocks };
}

/** Counts the pages of height `page` that the blocks need if none is split. */
function countPagesNeeded(blocks: readonly Block[], page: number): number {
  let pages = 0;
  let left = 0;
  for (const { height } of blocks) {
    if (height > left) {
      pages += 1;
      left = page;
    }
    left -= height;
  }
  return pages;
}

test('every printout starts with the issuer in red, and notices end with space for the seal', async ({ browser }) => {
  const names = readdirSync(new URL('../../../../tests/data/printed/', import.meta.url)).filter((name) =>
    name.endsWith('.html'),
  );
  expect(names.length).toBeGreaterThan(10);
  for (const name of names) {
    const page = await load(browser, name);
    const isCut = /^(?:slips|ballots)/.test(name);
    const sheets = await page.locator(isCut ? '.slip, .whole, .paper' : '.page').evaluateAll((all) =>
      all.map((sheet) => ({
        issuers: [...sheet.querySelectorAll('.letterhead .issuer')].map((issuer) => getComputedStyle(issuer).color),
        seals: sheet.querySelectorAll('.last .seal').length,
      })),
    );
    await page.close();
    expect(sheets.length, name).toBeGreaterThan(0);
    for (const sheet of sheets) expect(sheet, name).toEqual({ issuers: ['rgb(179, 38, 30)'], seals: isCut ? 0 : 1 });
  }
});

test('prints four slips on a page, and fewer where their texts are longer', async ({ browser }) => {
  const usual = await print(browser, 'slips.html', '.slip');
  expect(usual.blocks.map(({ height }) => Math.round(height))).toEqual([74, 74, 74, 74, 74]);
  expect(usual.pages).toBe(2);
  const longest = await print(browser, 'slips_longest.html', '.slip');
  expect(longest.pages).toBe(countPagesNeeded(longest.blocks, 297));
  for (const { height, over } of [...usual.blocks, ...longest.blocks]) {
    expect(over).toBeLessThan(0.1);
    expect(height).toBeLessThan(297);
  }
});

test('prints each sheet of a ballot on a page of its own', async ({ browser }) => {
  for (const name of ['', '_long', '_two_offers', '_nine_offers', '_signed', '_signed_long'].map(
    (kind) => `ballots${kind}.html`,
  )) {
    const { pages, blocks } = await print(browser, name, '.paper');
    expect(pages).toBe(blocks.length);
    for (const { height } of blocks) expect(height).toBeLessThan(277);
    // The label has a fixed height, so its content must not cross the cut line.
    const labels = await print(browser, name, '.label, .later');
    for (const { over } of labels.blocks) expect(over).toBeLessThan(0.1);
  }
});

test('a box on the tick list stands apart from the number of the flat before it', async ({ page }) => {
  const styles = ['base', 'doors'].map((name) =>
    readFileSync(new URL(`../../../../crates/server/src/render/print/styles/${name}.css`, import.meta.url), 'utf8'),
  );
  const flats = ['101', '0102', '1201', 'B1201', '1202'].map((room) => `<span>□${room}</span>`).join('');
  await page.setContent(`<style>${styles.join('')}</style><table class="doors ticks"><td>${flats}</td></table>`);

  const texts = await page.locator('span').evaluateAll((all) =>
    all.map((flat) => {
      const range = document.createRange();
      range.selectNodeContents(flat);
      const { left, right } = range.getBoundingClientRect();
      return { left, right };
    }),
  );
  const gapsInMm = texts.slice(1).map(({ left }, index) => ((left - (texts[index]?.right ?? NaN)) / 96) * 25.4);
  expect(Math.min(...gapsInMm)).toBeGreaterThan(3);
});

test('prints each large slip and poster on one page, and the roll by building', async ({ browser }) => {
  for (const [name, kind, count] of [
    ['slips_whole.html', '.whole', 2],
    ['roll.html', '.page', 4],
    ['posters.html', '.page', 2],
    ['posters_crowded.html', '.page', 7],
    ['poster_offers.html', '.page', 1],
    ['offers.html', '.page', 3],
  ] as const) {
    const { pages, blocks } = await print(browser, name, kind);
    expect([pages, blocks.length], name).toEqual([count, count]);
  }
});

test('prints a notice on one page if it fits, and never puts the signature on a page by itself', async ({
  browser,
}) => {
  const page = await load(browser, 'notices.html');
  const notices = await page.locator('.notice').evaluateAll((all) =>
    all.map((own) => ({
      height: (own.getBoundingClientRect().height / 96) * 25.4,
      kept: own.querySelectorAll('.last .text').length,
    })),
  );
  await page.close();
  // The last notice is too long for one page at any font size.
  expect(notices.map(({ height }) => height < 277)).toEqual([true, true, true, true, true, true, true, false]);
  expect(notices.filter(({ kept }) => kept < 2)).toEqual([]);
  expect((await print(browser, 'notices.html', '.notice')).pages).toBe(notices.length + 1);
});

test('QR codes on a notice, a roll, a poster and a large slip survive a poor photocopy', async ({ browser }) => {
  const poll = 'https://vote.example.cn/p/o3JHbEwRLoXJh1o3JHbEwR';
  for (const [name, kind, codes] of [
    ['notices', '.notice', [`${poll}#/items`]],
    ['roll', '.page', [`${poll}#/roll`]],
    ['posters', '.page + .page', [`${poll}#/result`]],
    ['slips_whole', '.whole', [LINK, 'ABCD-EFGH']],
  ] as const) {
    const page = await load(browser, `${name}.html`);
    expect(await readCodes(page.locator(kind).first(), name, 'copy'), name).toEqual(codes);
    await page.close();
  }
});

test('every QR code can be scanned from a poor photocopy', async ({ browser }) => {
  for (const [name, kind] of [
    ['slips', '.page'],
    ['slips_longest', '.slip'],
    ['ballots', '.paper:has(svg)'],
    ['ballots_long', '.paper:has(svg)'],
    ['ballots_signed', '.label'],
  ] as const) {
    const page = await load(browser, `${name}.html`);
    const sheets = await page.locator(kind).all();
    expect(sheets.length, name).toBeGreaterThan(0);
    for (const sheet of sheets) {
      // Each code has a serial printed beside it. On slips, the first of the two is the link.
      const serials = (await sheet.innerText()).match(/\b[0-9A-Z]{4}-[0-9A-Z]{4}\b/g) ?? [];
      expect(await readCodes(sheet, name, 'copy'), name).toEqual(
        serials.map((serial, at) => (name.startsWith('slips') && at % 2 === 0 ? LINK : serial)),
      );
    }
    await page.close();
  }
});
