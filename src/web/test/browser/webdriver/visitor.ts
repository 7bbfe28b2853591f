/** Operates a page through WebDriver, using only what is on the screen. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { By, until, type WebDriver, type WebElement } from 'selenium-webdriver';
import { PATIENCE_MS, requireProgram, type Engine, type Session } from './engine.ts';

/** Firefox has a minimum window width, so its window stays wider than this. */
const PHONE = { width: 375, height: 750 };
export const LAPTOP = { width: 1280, height: 800 };

/** Runs in the page. */
function findVisible(selector: string, text: string): Element | undefined {
  return [...document.querySelectorAll<HTMLElement>(selector)].find(
    (element) =>
      element.checkVisibility() && element.innerText.includes(text) && !element.closest(':disabled, [aria-busy=true]'),
  );
}

export class Visitor {
  readonly driver: WebDriver;
  /** Holds the browser's profile and downloads. It is deleted when the visitor leaves. */
  readonly folder: string;
  readonly #session: Session;

  private constructor(session: Session, folder: string) {
    this.driver = session.driver;
    this.folder = folder;
    this.#session = session;
  }

  static async start(engine: Engine): Promise<Visitor> {
    for (const program of engine.programs) requireProgram(program);

    const folder = mkdtempSync(join(tmpdir(), 'yepiao-webdriver-'));
    return new Visitor(await engine.start(folder), folder);
  }

  async leave(): Promise<void> {
    await this.#session.stop();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Loads a page afresh, in Chinese. */
  async open(url: string, size = PHONE): Promise<void> {
    await this.driver.get('about:blank');
    await this.driver.manage().window().setRect(size);
    await this.driver.get(url);

    // WebKitGTK takes its language from the system, which may have no Chinese locale.
    const otherLanguage = await this.find('button[lang]');
    if ((await otherLanguage.getAttribute('lang')) === 'zh-CN') await otherLanguage.click();
  }

  /** Waits for a visible, enabled element that contains the text. */
  async find(selector: string, text = ''): Promise<WebElement> {
    try {
      const look = (): Promise<WebElement> => this.driver.executeScript<WebElement>(findVisible, selector, text);
      return await this.driver.wait(look, PATIENCE_MS);
    } catch (cause) {
      const shown = await this.driver.executeScript<string>(() => document.body.innerText);
      throw new Error(`There is no ${selector} with “${text}”. The page shows:\n${shown}`, { cause });
    }
  }

  async read(selector: string, text = ''): Promise<string> {
    const element = await this.find(selector, text);
    return this.driver.executeScript<string>((found: HTMLElement) => found.innerText, element);
  }

  async click(element: WebElement): Promise<void> {
    // WebDriver would scroll the element only as far as the sticky footer, which covers it.
    await this.driver.executeScript((target: Element) => target.scrollIntoView({ block: 'center' }), element);
    await element.click();
  }

  async press(text: string): Promise<void> {
    await this.click(await this.find('button, a, summary, label', text));
  }

  async findField(label: string): Promise<WebElement> {
    const element = await this.find('label', label);
    return this.driver.executeScript<WebElement>((found: HTMLLabelElement) => found.control, element);
  }

  /** Enters text as an input method does, because WebKitGTK's driver has no keys for Chinese characters. */
  async fill(label: string, text: string): Promise<void> {
    const insert = (field: HTMLElement, value: string): void => {
      field.focus();
      document.execCommand('insertText', false, value);
    };
    await this.driver.executeScript(insert, await this.findField(label), text);
  }

  async upload(label: string, path: string): Promise<void> {
    const field = await this.findField(label);
    await field.sendKeys(path);
  }

  /** Uploads a screenshot, which stands in for a photo. */
  async uploadPhoto(): Promise<void> {
    const field = await this.driver.wait(until.elementLocated(By.css('input[type=file]:not([capture])')), PATIENCE_MS);
    await field.sendKeys(this.receive('photo.png', Buffer.from(await this.driver.takeScreenshot(), 'base64')));
  }

  /** Stores a file that somebody sent to the visitor, and returns its path. */
  receive(name: string, content: string | Uint8Array): string {
    const path = join(this.folder, name);
    writeFileSync(path, content);
    return path;
  }

  /** Presses a button that saves a file with this extension, and returns the file's path. */
  async download(button: string, extension: string): Promise<string> {
    const listFiles = (): string[] => readdirSync(this.folder).map((name) => join(this.folder, name));
    const before = listFiles();

    await this.press(button);

    // Browsers reserve the name with an empty file, and replace it when the download is complete.
    const isSaved = (path: string): boolean =>
      path.endsWith(extension) && !before.includes(path) && Boolean(statSync(path, { throwIfNoEntry: false })?.size);
    return this.driver.wait(() => listFiles().find(isSaved) ?? '', PATIENCE_MS, `“${button}” saved no file`);
  }

  /** Prints the page, and returns the text of each sheet. */
  async print(): Promise<string[]> {
    const input = await this.#session.print();
    const text = execFileSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' });

    // A form feed ends each sheet.
    return text.split('\f').slice(0, -1);
  }

  /** Saves a screenshot if `YEPIAO_SCREENSHOTS` names a folder. */
  async shoot(name: string): Promise<void> {
    const folder = process.env['YEPIAO_SCREENSHOTS'];
    if (!folder) return;

    const browser = (await this.driver.getCapabilities()).getBrowserName();
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${browser}-${name}.png`), await this.driver.takeScreenshot(), 'base64');
  }
}
