/**
 * Checks every staff console screen on a laptop, on a phone, at double text size, in English and by keyboard. The
 * community has a roll, nominations, notices and an objection, so that the screens are not empty.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { SCREENS } from '../../src/desk/screens.ts';
import { sitDown } from './desk.ts';
import { Program } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations, launch } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';

let browser: Browser;
let program: Program;
let stage: Stage;
/** The URL of each screen, by name. */
const addresses = new Map<string, string>();

beforeAll(async () => {
  [browser, program] = await Promise.all([launch(), Program.start()]);
  stage = await Stage.new(program);
  await stage.publishRoll();
  await stage.says(HELPER);
  await stage.object('我家是 89.56 平方米，名册上写错了。');
  await stage.answer(1);
  await stage.waitFor('roll');
  await stage.step('open-nomination', {});
  for (const owner of OWNERS.slice(0, 2)) await stage.nominate(owner);

  const { chair, community, path } = stage;
  const fetchFirstId = async (list: string): Promise<string> =>
    (await chair.ok<{ items: { id: string }[] }>('GET', `${list}?limit=1`)).items[0]?.id ?? '';
  await stage.notice();
  const made = await chair.ok<{ id: string }>('POST', `/api/v1/communities/${community}/roll/imports`, {
    raw: new TextEncoder().encode(
      '楼栋,单元,房号,专有面积,权利人姓名,证件号码\n3,2,101,,空置,\n3,2,102,-1,王桂兰,123\n',
    ),
  });

  const ids: Readonly<Record<string, string>> = {
    ':import': made.id,
    ':nomination': await fetchFirstId(`${path}/nominations`),
    ':notice': await fetchFirstId(`${path}/notices`),
    ':notices': await fetchFirstId(`${path}/notices`),
    ':version': await fetchFirstId(`/api/v1/communities/${community}/roll/versions`),
    ':unit': encodeURIComponent('3栋-2-101'),
  };

  // The excluded route only redirects to a notice's screen.
  for (const { of, path: own } of SCREENS.filter((screen) => screen.path !== 'notices/write/:kind')) {
    const before =
      of === 'service' ? '/' : of === 'community' ? `/c/${community}/` : `/c/${community}/p/${stage.poll}/`;
    addresses.set(`${of} ${own}`, (before + own.replace(/:\w+/, (name) => ids[name] ?? '')).replace(/(.)\/$/, '$1'));
  }
  addresses.set('today', '/');
});
afterAll(async () => {
  await browser.close();
  program.stop();
});

/** Navigates to a screen without reloading, and waits for its content. */
async function show(page: Page, address: string): Promise<void> {
  // Wait for the initial navigation, which would otherwise override this one.
  await page.locator('main h1').first().waitFor();
  await page.evaluate(async (own) => {
    if (location.hash === `#${own}`) return;
    // The previous screen remains until the next one's script has loaded. The console then focuses the new screen.
    (document.activeElement as HTMLElement | null)?.blur();
    const arrived = new Promise((resolve) =>
      document.querySelector('main')?.addEventListener('focus', resolve, { once: true }),
    );
    location.hash = own;
    await arrived;
  }, address);
  // An unknown route would redirect to the home screen.
  await page.waitForFunction((own) => location.hash === `#${own}`, address);
  await page.locator('main h1').first().waitFor();
  await page.waitForFunction(() => !/正在读取|Loading/.test(document.querySelector('main')?.textContent ?? ''));
}

/** Lists elements that are clipped or outside the window. Tables are exempt because they scroll separately. */
const findOverflow = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const width = document.documentElement.clientWidth;
    const outside = [...document.querySelectorAll<HTMLElement>('body *')].filter((own) => {
      const box = own.getBoundingClientRect();
      return box.width > 1 && box.right > width + 1 && !own.closest('.scroll, .paper, pre, .unseen, svg, .skip');
    });
    return document.documentElement.scrollWidth > width
      ? outside.slice(0, 3).map((own) => own.outerHTML.slice(0, 160))
      : [];
  });

/** Runs a check on every screen, and returns the problems by screen. */
async function checkAllScreens(page: Page, look: (page: Page) => Promise<string[]>): Promise<Record<string, string[]>> {
  const found: Record<string, string[]> = {};
  await page.locator('main h1').first().waitFor();
  for (const [name, address] of addresses) {
    await show(page, address);
    const own = await look(page);
    if (own.length > 0) found[name] = own;
  }
  return found;
}

it('on a laptop no screen is too wide, and none breaks a WCAG rule', async () => {
  const { page, complaints, outside, close } = await sitDown(browser, program, stage.chair);
  expect(
    await checkAllScreens(page, async () => [...(await findOverflow(page)), ...(await axeViolations(page))]),
  ).toEqual({});
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});

it('on a phone no screen is too wide, and none breaks a WCAG rule', async () => {
  const { page, close } = await sitDown(browser, program, stage.chair);
  await page.setViewportSize({ width: 360, height: 640 });
  expect(
    await checkAllScreens(page, async () => [...(await findOverflow(page)), ...(await axeViolations(page))]),
  ).toEqual({});
  await close();
});

it('with text twice as large nothing is cut off', async () => {
  const { page, close } = await sitDown(browser, program, stage.chair);
  await page.evaluate(() => (document.documentElement.style.fontSize = '200%'));
  expect(await checkAllScreens(page, () => findOverflow(page))).toEqual({});
  await close();
});

it('no Chinese labels remain when the console is in English', async () => {
  const { page, close } = await sitDown(browser, program, stage.chair);
  await page.getByRole('button', { name: 'English' }).click();
  /**
   * Finds untranslated Chinese. Skips users' text, which has a `lang` attribute or is quoted, and the bilingual ballot
   * answers.
   */
  const findUntranslated = (): Promise<string[]> =>
    page.evaluate(() => {
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const found: string[] = [];
      while (walker.nextNode()) {
        const { textContent, parentElement } = walker.currentNode;
        const own = (textContent ?? '').replace(/“[^”]*”|王小明|· (?:同意|反对|弃权)/g, '');
        if (
          /[\u3000-\u303f\u4e00-\u9fff\uff00-\uffef]/.test(own) &&
          !parentElement?.closest('[lang^=zh], script, style, textarea, noscript')
        )
          found.push(own.trim().slice(0, 80));
      }
      return found;
    });
  expect(await checkAllScreens(page, findUntranslated)).toEqual({});
  await close();
});

it('the keyboard reaches every control in page order, with visible focus', async () => {
  const { page, close } = await sitDown(browser, program, stage.chair);
  const tabThroughControls = async (): Promise<string[]> => {
    const wrong: string[] = [];
    await page.evaluate(() => document.querySelector<HTMLElement>('main')?.focus());
    let before = '';
    for (let turn = 0; turn < 60; turn += 1) {
      await page.keyboard.press('Tab');
      const own = await page.evaluate(() => {
        const here = document.activeElement as HTMLElement | null;
        if (!here || here === document.body || !here.closest('main')) return undefined;
        // A hidden file input shows its focus ring on its label.
        const shown = here.matches('input.unseen')
          ? (here.nextElementSibling ?? here)
          : (here.closest('.file') ?? here);
        const style = getComputedStyle(shown);
        return {
          name: here.outerHTML.slice(0, 160),
          seen: style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) >= 2,
        };
      });
      if (!own || own.name === before) break;
      before = own.name;
      if (!own.seen) wrong.push(own.name);
    }
    return wrong;
  };
  expect(await checkAllScreens(page, tabThroughControls)).toEqual({});
  await close();
});

it('a dialog returns focus to the button that opened it', async () => {
  const { page, close } = await sitDown(browser, program, stage.chair);
  for (const [address, name] of [
    [addresses.get('community people'), '邀请人员'],
    [addresses.get('poll items'), /找谁帮忙|修改/],
  ] as const) {
    await show(page, address ?? '/');
    const button = page.locator('main').getByRole('button', { name }).first();
    await button.focus();
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').waitFor();
    expect(await page.evaluate(() => document.querySelector('dialog')?.contains(document.activeElement))).toBe(true);
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await button.evaluate((own) => own === document.activeElement)).toBe(true);
  }
  await close();
});

it('screens and dialogs work without Object.hasOwn and showModal, and the menu and footer stay visible', async () => {
  const { page, complaints, close } = await sitDown(browser, program, stage.chair);
  await page.locator('.menu a').nth(6).waitFor();
  await page.addInitScript(
    () => Reflect.deleteProperty(Object, 'hasOwn') && Reflect.deleteProperty(HTMLDialogElement.prototype, 'showModal'),
  );
  await page.reload();
  // The first two screens load the hash library, and the last is long enough to scroll.
  for (const name of ['poll result', 'poll nominations/list', 'poll rules'])
    await show(page, addresses.get(name) ?? '');
  await page.evaluate(() => window.scrollTo(0, document.body.scrollHeight));
  expect(await inSight(page.locator('.menu a'))).toBe(7);

  await show(page, addresses.get('community people') ?? '');
  await page.setViewportSize({ width: 360, height: 400 });
  await page.getByRole('button', { name: '邀请人员' }).click();
  await page.getByLabel(/^三长/).check();
  expect(await inSight(page.getByRole('dialog').locator('h2, .actions button'))).toBe(3);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
  await close();
});
