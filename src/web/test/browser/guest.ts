/** Simulates a trustee or registrar on their own computer, with only the files that they received or saved. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import jsQR from 'jsqr';
import { expect, type Browser, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { openVault, sealVault, readWorkFactor } from '../../src/participants/vault.ts';
import { axeViolations, shoot } from './site.ts';

export const PASSPHRASE = '湖光 西瓜 雨伞 1966';

/** Returns the `file:` URL of a standalone page. */
export const offlinePageUrl = (name: string): string => new URL(`../../dist/yepiao-${name}.html`, import.meta.url).href;

/** Clicks a download button and returns the path of the saved file. */
export async function download(button: Locator, folder: string): Promise<string> {
  const [saved] = await Promise.all([button.page().waitForEvent('download'), button.click()]);
  const path = join(mkdtempSync(join(folder, 'saved-')), saved.suggestedFilename());
  await saved.saveAs(path);
  return path;
}

/** Copies a trustee's invitation, and returns its link, rewritten to the console's origin. */
export async function invite(desk: Page, name: string): Promise<string> {
  await desk.evaluate(() => {
    document.body.dataset['copied'] = '';
    const writeText = (text: string): Promise<void> => Promise.resolve(void (document.body.dataset['copied'] = text));
    Object.defineProperty(navigator, 'clipboard', { value: { writeText }, configurable: true });
  });

  const rows = desk.locator('.trustees > li', { hasText: name });
  // A trustee who has begun gets a reminder, which has no link if the tab does not know it.
  const lacksLink = (await rows.first().getByRole('button').innerText()).includes('复制提醒');
  if (lacksLink) await desk.locator('summary', { hasText: '链接丢了' }).click();
  await (lacksLink ? rows.last() : rows.first()).getByRole('button').click();
  await expect(desk.locator('body')).toHaveAttribute('data-copied', /http/);
  const copied = await desk.locator('body').getAttribute('data-copied');
  const { pathname, hash } = new URL(/http\S+/.exec(copied ?? '')?.[0] ?? '');
  return new URL(pathname + hash, desk.url()).href;
}

/** Lowers a key file's work factor. The page reuses it for later versions, which would otherwise take seconds each. */
export async function lowerWorkFactor(path: string): Promise<void> {
  const file = new Uint8Array(readFileSync(path));
  expect(readWorkFactor(file)).toBe(18);
  writeFileSync(path, await sealVault(await openVault(file, PASSPHRASE, (plain) => plain.slice()), PASSPHRASE, 8));
}

export class Guest {
  page!: Page;
  /** Path of the newest key file. */
  key = '';
  readonly #context: BrowserContext;
  readonly #address: string;
  readonly #folder: string;
  readonly #complaints: string[] = [];

  private constructor(context: BrowserContext, address: string, folder: string) {
    this.#context = context;
    this.#address = address;
    this.#folder = folder;
  }

  static async come(browser: Browser, address: string, folder: string): Promise<Guest> {
    const offline = address.startsWith('file:');
    const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, locale: 'zh-CN', offline });
    context.setDefaultTimeout(90_000);
    const guest = new Guest(context, address, folder);
    const own = [offline ? address : new URL(address).origin, 'blob:', 'data:'];
    context.on('weberror', (error) => guest.#complaints.push(error.error().message));
    context.on(
      'console',
      (message) =>
        message.type() === 'error' &&
        !message.text().startsWith('Failed to load resource') &&
        guest.#complaints.push(message.text()),
    );
    context.on(
      'request',
      (request) => own.some((start) => request.url().startsWith(start)) || guest.#complaints.push(request.url()),
    );
    await guest.openTab();
    return guest;
  }

  /** Closes the tab, and opens the link in a new one. */
  async openTab(): Promise<void> {
    const before = this.#context.pages();
    this.page = await this.#context.newPage();
    for (const page of before) await page.close();
    await this.page.goto(this.#address);
  }

  async leave(): Promise<void> {
    expect(this.#complaints).toEqual([]);
    await this.#context.close();
  }

  waitForText = (text: string): Promise<void> => this.page.getByText(text).filter({ visible: true }).first().waitFor();
  /** Clicks a button and waits for the work that it starts. */
  press = (name: string): Promise<void> => this.page.getByRole('button', { name }).click().then(this.idle);
  unfold = (text: string): Promise<void> => this.page.locator('summary', { hasText: text }).click();
  save = (name: string): Promise<string> => download(this.page.getByRole('button', { name }), this.#folder);
  idle = (): Promise<void> => this.page.locator('main[aria-busy=false]').waitFor({ state: 'attached' });

  async pick(label: string, files: Parameters<Locator['setInputFiles']>[0]): Promise<void> {
    await this.page.getByLabel(label).setInputFiles(files);
    await this.idle();
  }

  async typePassphrase(passphrase = PASSPHRASE): Promise<void> {
    await this.page.getByLabel('口令', { exact: true }).fill(passphrase);
    for (const again of await this.page.getByLabel('再输一遍').all()) await again.fill(passphrase);
    await this.page.locator('form', { hasText: '显示我输的字' }).getByRole('button').click();
    await this.idle();
  }

  async saveNewKey(): Promise<void> {
    await this.page.getByLabel('口令', { exact: true }).fill(PASSPHRASE);
    await this.page.getByLabel('再输一遍').fill(PASSPHRASE);
    this.key = await this.save('做我的钥匙');
  }

  async openKey(path = this.key): Promise<void> {
    await this.pick('选择钥匙文件', path);
    await this.typePassphrase();
  }

  async makeKey(): Promise<void> {
    await this.saveNewKey();
    await this.pick('选择钥匙文件', this.key);
  }

  lowerWorkFactor = (): Promise<void> => lowerWorkFactor(this.key);

  /** Decrypts the tally as the sole trustee, who has nobody to compare digits with. */
  async countAlone(): Promise<void> {
    await this.openTab();
    await this.waitForText('请打开您的钥匙');
    await this.openKey();
    await this.press('签名');
    await this.waitForText('钥匙用完了');
    await this.leave();
  }

  async readDigits(): Promise<string> {
    await this.page.locator('.digits').waitFor({ state: 'attached' });
    return (await this.page.locator('.digits li').allTextContents()).join(' ');
  }

  async #chooseDictation(): Promise<void> {
    const fold = this.page.locator('details', { hasText: '改用念数字' });
    if ((await fold.getAttribute('open')) === null) await this.unfold('改用念数字');
  }

  async hear(digits: string, speaker = '对方'): Promise<void> {
    await this.#chooseDictation();
    await this.page.getByLabel(`请${speaker}念`).fill(digits);
  }

  /** Compares the digits of the certificates with one other member. */
  async compareDigitsWith(name: string, digits: string): Promise<void> {
    await this.#chooseDictation();
    await this.page.getByRole('radio', { name }).check();
    await this.hear(digits, name);
    await this.press('核对，继续');
  }

  async typeAddress(host: string): Promise<void> {
    await this.page.getByLabel('公告上的网址').fill(host);
    await this.press('核对，继续');
  }

  async fillSlipHead(): Promise<void> {
    const head = {
      小区和表决的名称: '湖光示范小区 首次业主大会会议',
      投票截止时间: '2027年3月20日 24:00',
      找谁帮忙: '王书记 0431-88880000',
      投票箱在哪里: '社区服务站、3栋门厅',
    };
    for (const [label, text] of Object.entries(head)) await this.page.getByLabel(label).fill(text);
  }

  /** Decodes the matching QR codes with a different decoder from the app's. */
  async scan(selector: string): Promise<string[]> {
    await this.page.locator(selector).first().waitFor();
    const pictures = await this.page.locator(selector).evaluateAll((all) =>
      all.map((code) => {
        const side = 3 * (code as SVGSVGElement).viewBox.baseVal.width;
        const pen = Object.assign(document.createElement('canvas'), { width: side, height: side }).getContext(
          '2d',
        ) as CanvasRenderingContext2D;
        pen.scale(3, 3);
        pen.fill(new Path2D(code.lastElementChild?.getAttribute('d') ?? ''));
        return { side, dark: pen.getImageData(0, 0, side, side).data.filter((_, index) => index % 4 === 3) };
      }),
    );
    return pictures.map(
      ({ side, dark }) =>
        jsQR(
          Uint8ClampedArray.from({ length: 4 * dark.length }, (_, index) => (dark[index >> 2] ? 0 : 255)),
          side,
          side,
        )?.data ?? '',
    );
  }

  /** Checks the screen for WCAG violations and for overflow at phone width. */
  async inspect(name: string): Promise<void> {
    await this.idle();
    for (const width of [360, 1366]) {
      await this.page.setViewportSize({ width, height: 768 });
      await shoot(this.page, `${name}-${width}`);
      expect(await this.page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(width);
    }
    expect(await axeViolations(this.page), name).toEqual([]);
  }

  /** The number of sheets that the printer would use. */
  async countSheets(name: string): Promise<number | undefined> {
    await this.page.locator('.sheets').waitFor();
    await shoot(this.page, name);
    return (await this.page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)?.length;
  }
}
