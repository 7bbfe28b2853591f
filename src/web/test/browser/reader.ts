/** Somebody who reads the public page of a poll, on a small phone or a laptop; as the program serves it, with its own headers. */
import { expect, type Browser, type BrowserContext, type Page } from '@playwright/test';
import { inSight } from './sight.ts';
import { axeViolations, canBeHeard, open, shoot, tooSmall, untranslated, type Look } from './site.ts';

export const PHONE = { width: 320, height: 568, colorScheme: 'light' } satisfies Look;
export const USUAL_PHONE = { width: 360, height: 640 } satisfies Look;
export const LAPTOP = { width: 1280, height: 800, colorScheme: 'dark' } satisfies Look;

export const text = (page: Page): Promise<string> => page.innerText('main');

/** What the program answers can be told otherwise: a test's way to spoil it. */
export type Spoil = (path: string) => { readonly status: number; readonly body: string; readonly type: string } | undefined;

const NOTHING: Spoil = () => undefined;

async function waitForPart(page: Page): Promise<void> {
  // The titles stand there before the part has loaded.
  const isThere = () => ['main h1', 'main > :not(h1, .where, .cancelled)'].every((own) => document.querySelector(own)) && !/正在读取|Loading…/.test(document.body.innerText);
  await expect.poll(() => page.evaluate(isThere)).toBe(true);
}

/** Loads an address as at a first visit, in half the time of a new tab. */
async function loadAfresh(page: Page, address: string): Promise<void> {
  await page.evaluate((own) => {
    localStorage.clear();
    sessionStorage.clear();
    history.replaceState(null, '', own);
  }, address);
  await page.reload();
  await waitForPart(page);
}

export class Reader {
  readonly #browser: Browser;
  readonly #address: string;
  /** Asked for every answer of the interface. */
  spoil: Spoil = NOTHING;

  constructor(browser: Browser, address: string) {
    this.#browser = browser;
    this.#address = address;
  }

  /** Everything is as it is again. */
  mend(): void {
    this.spoil = NOTHING;
  }

  /** Opens a part. */
  open(part: string, look: Look): ReturnType<typeof open> {
    return open(this.#browser, this.#address + part, look, async (context) => {
      await context.route('**/api/**', (route) => {
        const { pathname, search } = new URL(route.request().url());
        const told = this.spoil(pathname + search);
        return told ? route.fulfill({ status: told.status, contentType: told.type, body: told.body }) : route.fallback();
      });
    });
  }

  /** Opens a part and waits until it is there. Nothing may be asked of another host, nothing forbidden by the policy, nothing may break. */
  async visit(part: string, look: Look, what: (page: Page, context: BrowserContext) => Promise<void>): Promise<void> {
    const { page, context, complaints } = await this.open(part, look);
    try {
      await waitForPart(page);
      await what(page, context);
      // The browser itself tells of answers that refuse something.
      expect(complaints.filter((own) => !/status of [45]\d\d/.test(own))).toEqual([]);
    } finally {
      await context.close();
    }
  }

  /** Looks at parts in both languages and schemes: without barriers, large enough, no wider than the screen, the foot's buttons in sight, all of it translated and read aloud. */
  async sound(parts: readonly string[], name: string): Promise<void> {
    for (const [locale, looks] of [['zh-CN', [PHONE, LAPTOP]], ['en', [PHONE]]] as const) {
      await this.visit(parts[0] ?? '', { ...PHONE, locale }, async (page) => {
        for (const [index, part] of parts.entries()) {
          if (index > 0) await loadAfresh(page, this.#address + part);
          for (const { width, height, colorScheme } of looks) {
            await page.setViewportSize({ width, height });
            await page.emulateMedia({ colorScheme });
            const buttons = page.locator('.foot .button');
            expect(await inSight(buttons), `${name} ${part} ${width}`).toBe(await buttons.count());
            expect(await axeViolations(page), `${name} ${part}`).toEqual([]);
            expect([...(await tooSmall(page)), ...(await untranslated(page))], `${name} ${part}`).toEqual([]);
            await shoot(page, `${name}${part.replace(/\W+/g, '-')}-${width}-${locale}`);
            await canBeHeard(page, `${name} ${part}`);
          }
        }
      });
    }
  }
}
