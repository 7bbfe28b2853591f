/**
 * Checks every staff console screen on a laptop, on a phone, at double text size, in English and by keyboard. The
 * community has a record of each kind, so that the screens are not empty.
 */
import type { Page } from '@playwright/test';
import type { App } from 'vue';
import type { Router } from 'vue-router';
import { DAY } from '../../src/desk/local-time.ts';
import { sitDown } from './desk.ts';
import { expect, test } from './fixtures.ts';
import { Program, type Json, type Person } from './program.ts';
import { inSight } from './sight.ts';
import { axeViolations } from './site.ts';
import { HELPER, OWNERS, Stage } from './stage.ts';

const COMMUNITY = '/c/:community';
const POLL = `${COMMUNITY}/p/:poll`;
/** This route only redirects to a notice's screen. */
const WRITE_NOTICE = `${POLL}/notices/write/:kind`;

/** The values of route parameters. Each key includes the preceding segment, because several routes have an `:id`. */
type RouteValues = Readonly<Record<string, string>>;

// The tests only look at the screens, so they share one server.
let program: Program;
let stage: Stage;
/** A chair who is also an operator and works for the subdistrict office, and so may open every screen. */
let visitor: Person;
let routeValues: RouteValues;

const create = async (path: string, body: Json): Promise<string> =>
  (await visitor.ok<{ id: string }>('POST', path, { body })).id;

async function join(path: string, body: Json): Promise<void> {
  const { link } = await visitor.ok<{ link: string }>('POST', `${path}/invitations`, { body });
  await visitor.ok('POST', '/api/v1/invitations/join', { body: { secret: new URL(link).hash.slice(1) } });
}

async function fetchFirstId(list: string): Promise<string> {
  const { items } = await stage.chair.ok<{ items: { id: string }[] }>('GET', `${list}?limit=1`);
  return items[0]?.id ?? '';
}

async function fillPoll(): Promise<RouteValues> {
  await stage.publishRoll();
  await stage.says(HELPER);
  await stage.object('我家是 89.56 平方米，名册上写错了。');
  await stage.answer(1);
  await stage.waitFor('roll');
  await stage.step('open-nomination', {});
  for (const owner of OWNERS.slice(0, 2)) await stage.nominate(owner);
  await stage.notice();

  const notice = await fetchFirstId(`${stage.path}/notices`);
  return {
    'p/:poll': stage.poll,
    'candidates/:nomination': await fetchFirstId(`${stage.path}/nominations`),
    'notices/:notice': notice,
  };
}

async function fillCommunity(): Promise<RouteValues> {
  const path = `/api/v1/communities/${stage.community}`;
  await join(path, { role: 'chair' });

  const roll = '楼栋,单元,房号,专有面积,权利人姓名,证件号码\n3,2,101,,空置,\n3,2,102,-1,王桂兰,123\n';
  const imported = await visitor.ok<{ id: string }>('POST', `${path}/roll/imports`, { raw: Buffer.from(roll) });

  const lift = {
    purpose: 'signed_vote',
    subject: 'rebuilding',
    title: '加装电梯',
    text: '装在北侧。',
    extent: [{ building: '3' }],
  };
  const published = await create(`${path}/lists`, lift);
  await visitor.ok('POST', `${path}/lists/${published}/publish`);

  const now = await program.now();
  const inDays = (days: number): string => new Date(now + days * DAY).toISOString().slice(0, 10);
  const members = ['赵一', '钱二', '孙三', '李四', '周五'].map((name, index) => ({
    name,
    office: index === 0 ? 'director' : 'member',
  }));
  await create(`${path}/terms`, { starts_on: inDays(-100), ends_on: inDays(1000), seats: 5, members });
  const meeting = { day: inDays(-1), time: '19:00', place: '社区活动室', agenda: ['补种草坪'] };

  return {
    'c/:community': stage.community,
    'import/:import': imported.id,
    'versions/:version': await fetchFirstId(`${path}/roll/versions`),
    'roll/:unit': encodeURIComponent('3栋-2-101'),
    'board/:id': await create(`${path}/board`, { kind: 'notice', title: '停水', text: '明天停水。' }),
    'lists/:id': published,
    // Only a draft can be edited.
    'lists/:list': await create(`${path}/lists`, lift),
    'meetings/:id': await create(`${path}/meetings`, meeting),
  };
}

async function fillOffice(): Promise<RouteValues> {
  const office = await create('/api/v1/offices', { kind: 'street', name: '湖滨街道' });
  await create(`/api/v1/offices/${office}/communities`, { name: '柳岸新村', address: '湖滨路', rules: 'national' });
  await join(`/api/v1/offices/${office}`, { name: '王小明' });
  return { 'offices/:office': office };
}

test.beforeAll(async () => {
  program = await Program.start();
  visitor = await program.operator();
  stage = await Stage.new(program);

  const pollValues = await fillPoll();
  await visitor.signIn();
  routeValues = { ...pollValues, ...(await fillCommunity()), ...(await fillOffice()) };
});

test.afterAll(() => program?.stop());

/** Asks the running console's router for its routes. */
const listRoutes = (page: Page): Promise<string[]> =>
  page.locator('#app').evaluate((root: HTMLElement & { __vue_app__: App }) => {
    const router: Router = root.__vue_app__.config.globalProperties.$router;

    // Redirects have no screen of their own.
    return router
      .getRoutes()
      .filter(({ redirect }) => !redirect)
      .map(({ path }) => path)
      .sort();
  });

const toAddress = (route: string): string =>
  route.replace(/([\w-]+)\/:\w+/g, (key, segment: string) => {
    const value = routeValues[key];
    if (!value) throw new Error(`Cannot open ${route}. Add a value for ${key} to this file's set-up.`);
    return `${segment}/${value}`;
  });

/** Navigates to a screen without reloading, and waits for its content. */
async function show(page: Page, route: string): Promise<void> {
  const address = toAddress(route);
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
  const routes = (await listRoutes(page)).filter((route) => route !== WRITE_NOTICE);
  expect(routes).toEqual(expect.arrayContaining(['/', POLL, `${COMMUNITY}/board/new`]));

  for (const route of routes) {
    await show(page, route);
    const own = await look(page);
    if (own.length > 0) found[route] = own;
  }
  return found;
}

test('on a laptop no screen is too wide, and none breaks a WCAG rule', async ({ browser }) => {
  const { page, complaints, outside, close } = await sitDown(browser, program, visitor);
  expect(
    await checkAllScreens(page, async () => [...(await findOverflow(page)), ...(await axeViolations(page))]),
  ).toEqual({});
  expect([complaints, outside]).toEqual([[], []]);
  await close();
});

test('on a phone no screen is too wide, and none breaks a WCAG rule', async ({ browser }) => {
  const { page, close } = await sitDown(browser, program, visitor);
  await page.setViewportSize({ width: 360, height: 640 });
  expect(
    await checkAllScreens(page, async () => [...(await findOverflow(page)), ...(await axeViolations(page))]),
  ).toEqual({});
  await close();
});

test('with text twice as large nothing is cut off', async ({ browser }) => {
  const { page, close } = await sitDown(browser, program, visitor);
  await page.evaluate(() => (document.documentElement.style.fontSize = '200%'));
  expect(await checkAllScreens(page, () => findOverflow(page))).toEqual({});
  await close();
});

test('no Chinese labels remain when the console is in English', async ({ browser }) => {
  const { page, close } = await sitDown(browser, program, visitor);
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

test('the keyboard reaches every control in page order, with visible focus', async ({ browser }) => {
  const { page, close } = await sitDown(browser, program, visitor);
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

test('a dialog returns focus to the button that opened it', async ({ browser }) => {
  const { page, close } = await sitDown(browser, program, stage.chair);
  for (const [route, name] of [
    [`${COMMUNITY}/people`, '邀请人员'],
    [`${POLL}/items`, /找谁帮忙|修改/],
  ] as const) {
    await show(page, route);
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

test('screens and dialogs work without Object.hasOwn and showModal, and the menu and footer stay visible', async ({
  browser,
}) => {
  const { page, complaints, close } = await sitDown(browser, program, stage.chair);
  await page.locator('.menu a').nth(8).waitFor();
  await page.addInitScript(
    () => Reflect.deleteProperty(Object, 'hasOwn') && Reflect.deleteProperty(HTMLDialogElement.prototype, 'showModal'),
  );
  await page.reload();
  // The first two screens load the hash library, and the last is long enough to scroll.
  for (const path of ['result', 'candidates/publish', 'rules']) await show(page, `${POLL}/${path}`);
  await page.evaluate(() => window.scrollTo(0, document.body.scrollHeight));
  expect(await inSight(page.locator('.menu a'))).toBe(9);

  await show(page, `${COMMUNITY}/people`);
  await page.setViewportSize({ width: 360, height: 400 });
  await page.getByRole('button', { name: '邀请人员' }).click();
  await page.getByLabel(/^三长/).check();
  expect(await inSight(page.getByRole('dialog').locator('h2, .actions button'))).toBe(3);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
  await close();
});
