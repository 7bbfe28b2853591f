/** Runs the service on a release's stored data. See tests/released/README.md. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { unpack } from '../unpack.ts';
import { onTestFinished } from './fixtures.ts';
import { PHONE, tap } from './doors.ts';
import { Program } from './program.ts';

const CHAIR = { login: 'zuzhang', password: 'four-words-nobody-guesses' };

/** What a teller types for half of the ballots in the database `counting`. */
export const HALF_OF_THE_LINES = Array.from({ length: 9 }, () => '70.50 1');

/** What the pages stored on a phone, apart from cookies. */
export interface SavedPhone {
  /** The phone's clock, in Unix milliseconds. */
  readonly time: number;
  /** Local storage and IndexedDB, in Playwright's format. */
  readonly origins: Awaited<ReturnType<BrowserContext['storageState']>>['origins'];
  readonly sessionStorage: Record<string, string>;
}

/** A running service, with the IDs of its only community and poll. */
export interface Restored {
  readonly program: Program;
  readonly community: string;
  readonly poll: string;
  /** Reads a path under the community as its chair. */
  readonly read: <T>(path: string) => Promise<T>;
}

export class Release {
  readonly #commit: string;
  readonly #files: Map<string, Uint8Array>;

  constructor(commit: string) {
    this.#commit = commit;
    this.#files = unpack(`../released/${commit}/poll.tar.zst`);
  }

  /** Returns the path of a file in the release's folder. */
  path(name: string): string {
    return fileURLToPath(new URL(`../../../../tests/released/${this.#commit}/${name}`, import.meta.url));
  }

  /** Reads a file from the release's archive. */
  bytes(name: string): Uint8Array {
    const file = this.#files.get(name);
    if (!file) throw new Error(`the archive of ${this.#commit} does not contain ${name}`);
    return file;
  }

  text(name: string): string {
    return new TextDecoder().decode(this.bytes(name));
  }

  /** The IDs of the consultations and the petition in the database `estate`. */
  get ids(): Record<'survey' | 'vote' | 'petition', string> {
    return (JSON.parse(readFileSync(this.path('output/estate.json'), 'utf8')) as Pick<Release, 'ids'>).ids;
  }

  /** Runs the service on a stored database until the current test ends. */
  async start(state: string, flags: readonly string[] = []): Promise<Restored> {
    const saved = { database: this.bytes(`${state}.db`), secrets: this.bytes('secrets.toml') };
    const program = await Program.restore(saved, ['--test-clock-from', this.text(`${state}.time`), ...flags]);
    onTestFinished(() => program.stop());

    const session = await program.ok<{ access_token: string }>('POST', '/api/v1/sessions', { body: CHAIR });
    const headers = { Authorization: `Bearer ${session.access_token}` };
    const get = <T>(path: string): Promise<T> => program.ok<T>('GET', `/api/v1/communities${path}`, { headers });
    const findId = async (path: string): Promise<string> => (await get<{ items: [{ id: string }] }>(path)).items[0].id;

    const community = await findId('');
    const poll = await findId(`/${community}/polls`);
    return { program, community, poll, read: (path) => get(`/${community}/${path}`) };
  }

  /** Returns a stored slip's link, changed to lead to the running service. */
  slip(name: string, { url }: Program): string {
    const { pathname, hash } = new URL(this.text(name));
    return url + pathname + hash;
  }

  async addCookie(page: Page, { url }: Program, holder: string): Promise<void> {
    const [name = '', ...value] = this.text(`cookies/${holder}`).split('=');
    await page.context().addCookies([{ name, value: value.join('='), url }]);
  }
}

/** Opens a tab on a phone that is either new or has the saved data. */
export async function openPhone(browser: Browser, program: Program, saved?: SavedPhone): Promise<Page> {
  const origins = (saved?.origins ?? []).map((storage) => ({ ...storage, origin: program.url }));
  const context = await browser.newContext({ ...PHONE, storageState: { cookies: [], origins } });
  onTestFinished(() => context.close());

  const page = await context.newPage();
  if (saved) {
    await page.clock.setSystemTime(saved.time);
    await fillSessionStorage(page, program, saved.sessionStorage);
  }
  return page;
}

export async function fillSessionStorage(page: Page, program: Program, entries: Record<string, string>): Promise<void> {
  // This address has the service's origin, but runs none of its scripts.
  await page.goto(`${program.url}/health/live`);
  await page.evaluate((values) => void Object.assign(sessionStorage, values), entries);
}

/** Opens the count of the teller who has not submitted her totals in the database `counting`. */
export async function openCount(page: Page, { program, community, poll }: Restored): Promise<void> {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${program.url}/desk#/c/${community}/p/${poll}/count`);
  await signIn(page, 'jianpiao1');
  await page.locator('.count-entry').waitFor();
}

export const signInAsChair = (page: Page): Promise<void> => signIn(page, CHAIR.login);

async function signIn(page: Page, login: string): Promise<void> {
  await page.getByLabel('登录名').fill(login);
  await page.getByLabel('密码', { exact: true }).fill(CHAIR.password);
  await tap(page, '登录');
}
