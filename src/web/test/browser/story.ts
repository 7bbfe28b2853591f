/** Simulates the staff of one election. Each has their own browser and knows only what the others send them. */
import { expect, type Browser, type Locator, type Page } from '@playwright/test';
import type { Schema } from '../../src/base/asked.ts';
import { confirmWarnings, open, openTab, type Clerk } from './desk.ts';
import { connectPrinter, printSheet } from './printer.ts';
import { PASSWORD, Person, type Program } from './program.ts';
import { inSight } from './sight.ts';
import { shoot } from './site.ts';
import { Stage } from './stage.ts';
import { Stopwatch } from './stopwatch.ts';
import { PHOTO } from './voting.ts';

export const SCAN = { name: 'scan.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') };
export const pressButton = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

/** The first link in the page's content that leads to this screen. */
export const findLink = (page: Page, screen: string): Locator => page.locator(`main a[href$="/${screen}"]`).first();
const isAtProgress = (page: Page): boolean => /\/p\/\w+$/.test(page.url());
export async function openProgress(page: Page): Promise<void> {
  if (!isAtProgress(page)) await openTab(page, '进度');
}

export { printSheet };

/** The only things that the drafts of notices may ask for. */
const NOTICE_ANSWERS = { 计票人有谁: '李秀英、赵志强' };

async function typePassword(form: Page | Locator): Promise<void> {
  await form.getByLabel('密码', { exact: true }).fill(PASSWORD);
  await form.getByRole('button', { name: '登录' }).click();
}

export class Story {
  readonly browser: Browser;
  readonly program: Program;
  readonly watch = new Stopwatch();
  readonly clerks: Clerk[] = [];
  /** The warnings shown in each step's dialog. */
  readonly warnings: Record<string, string[]> = {};
  /** Text and digest of each notice that was posted, by its kind. */
  readonly notices: Record<string, { readonly text: string; readonly digest: string }> = {};
  /** The kinds of the notices that were posted together. */
  readonly rounds: string[][] = [];
  /** Whether the chair reads a step's notices to their end, which finalises them with the step. */
  readsPreviews = true;
  /** Whether her last step has finalised its notices. */
  #hasFinalised = false;
  readonly #logins = new Map<Page, string>();
  /** Pages whose sessions expired when the clock was advanced. */
  #signedOut = new Set<Page>();

  constructor(browser: Browser, program: Program) {
    this.browser = browser;
    this.program = program;
  }

  /** Opens an invitation in a new browser context. */
  async openInvitation(link: string, login: string): Promise<Page> {
    const context = await this.browser.newContext({
      viewport: { width: 1366, height: 768 },
      locale: 'zh-CN',
      acceptDownloads: true,
    });
    await this.watch.watch(context);
    const clerk = await open(this.browser, this.program, link.slice(this.program.url.length), context, connectPrinter);
    this.clerks.push(clerk);
    const { page } = clerk;
    this.#logins.set(page, login);
    return page;
  }

  /** Opens an invitation and creates an account. */
  async acceptInvitation(link: string, name: string, login: string): Promise<Page> {
    const page = await this.openInvitation(link, login);
    await this.watch.measure('登录 invitation', async () => {
      await page.getByLabel('姓名').fill(name);
      await page.getByLabel('登录名').fill(login);
      await page.getByLabel('密码', { exact: true }).fill(PASSWORD);
      await page.getByRole('button', { name: '加入' }).click();
      await page.getByRole('heading', { name: '今天要做的事' }).waitFor();
    });
    return page;
  }

  /** Creates an invitation and returns the link from its message. */
  async invite(page: Page, role: RegExp): Promise<string> {
    return this.watch.measure('人员 people', async () => {
      await page.getByRole('button', { name: '邀请人员' }).click();
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel(role).check();
      await dialog.getByRole('button', { name: '生成邀请链接' }).click();
      const message = await dialog.getByLabel('要发的话').inputValue();
      await dialog.getByRole('button', { name: '复制要发的话' }).click();
      await dialog.getByRole('button', { name: '发好了' }).click();
      return /http\S+/.exec(message)?.[0] ?? '';
    });
  }

  /** Returns an API helper for the poll that the chair has open. */
  async findStage(chair: Page, members: readonly Page[]): Promise<Stage> {
    const [, community = '', poll = ''] = /\/c\/([\w-]+)\/p\/(\w+)/.exec(chair.url()) ?? [];
    const findPerson = (page: Page): Person => new Person(this.program, this.#logins.get(page) ?? '');
    const stage = new Stage(this.program, findPerson(chair), members.map(findPerson), community, poll);
    await stage.chair.signIn();
    return stage;
  }

  /** Advances to the next date that the console shows, and re-enters the password because the session has expired. */
  async waitForNextDate(page: Page): Promise<void> {
    await openProgress(page);
    await page.getByRole('button', { name: /^直接到/ }).click();
    const dialog = page.getByRole('dialog');
    await typePassword(dialog);
    await dialog.waitFor({ state: 'detached' });
    this.#signedOut = new Set([...this.#logins.keys()].filter((other) => other !== page));
  }

  /** Closes everyone's console and advances the clock to `time`, which expires their sessions. */
  async skipTo(time: string): Promise<void> {
    for (const page of this.#logins.keys()) await page.goto('about:blank');
    await this.program.wait((Date.parse(time) - (await this.program.now())) / 1000);
    this.#signedOut = new Set(this.#logins.keys());
  }

  /** Opens a console URL, and signs in again if the session has expired. */
  async reopenConsole(page: Page, address = `${this.program.url}/desk#/`): Promise<void> {
    await page.goto('about:blank');
    await page.goto(address);
    if (this.#signedOut.delete(page)) {
      expect(await page.getByLabel('登录名').inputValue()).toBe(this.#logins.get(page));
      await typePassword(page);
    }
    await page.getByRole('button', { name: /^账号：/ }).waitFor();
  }

  /** Records the warnings in the open dialog, and confirms the step. */
  async confirmStep(page: Page, name: string, button: string | RegExp = name): Promise<void> {
    const dialog = page.getByRole('dialog');
    await dialog.locator('.checks, .step-result').first().waitFor();
    this.warnings[name] = await dialog.locator('.checks .found b').allInnerTexts();
    await confirmWarnings(page);
    await this.#readPreview(dialog);
    await dialog.getByRole('button', { name: button, exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
  }

  async #readPreview(dialog: Locator): Promise<void> {
    const end = dialog.getByLabel('同时定稿');
    this.#hasFinalised = this.readsPreviews && (await end.count()) > 0;
    if (!this.#hasFinalised) return;

    await end.scrollIntoViewIfNeeded();
    await expect(end).toBeInViewport();
  }

  /** Previews and confirms the next step. Returns the dialog's text, apart from a result's notice. */
  async takeStep(page: Page, name: string): Promise<string> {
    if (!page.url().endsWith('#/')) await openProgress(page);
    await page.getByRole('button', { name, exact: true }).click();
    const dialog = page.getByRole('dialog');
    const hasNotice = name !== '开始审查报名';
    if (hasNotice) await dialog.locator('.paper').first().waitFor();
    if (name === '公布结果') await dialog.locator('.step-result').waitFor();
    const title = dialog.locator('.paper .title').first();
    const essentials = dialog.locator('.note.warn').first().or(title).or(dialog.locator('.button.main'));
    if (hasNotice && name !== '公布结果') expect(await inSight(essentials), name).toBe(3);

    await shoot(page, `step-${name}`);
    const repeated = name === '公布结果' ? await dialog.locator('.step-notices').innerText() : '';
    const text = (await dialog.innerText()).replace(repeated, '');
    await this.confirmStep(page, name);
    const confirmation = name === '发布会议公告' ? '已经定下投票的时间' : `已完成：${name}`;
    await page.getByText(this.#hasFinalised ? '已经定稿。' : confirmation).waitFor();
    return text;
  }

  /** The chair prints the notices that her last step opened, finalising them if needed. `poster` photographs them at `places`. */
  async postDueNotices(stage: Stage, chair: Page, poster: Page, places: readonly string[]): Promise<void> {
    await stage.chair.signIn();
    const { warnings } = await stage.chair.ok<Schema<'PollRoad'>>('GET', `${stage.path}/road`);
    const due = warnings.filter(({ code }) => code === 'notice_unwritten' || code === 'notice_unposted');
    const kinds = due.map(({ notice = '' }) => notice);
    if (kinds.length === 0) return;
    this.rounds.push(kinds);

    await this.watch.measure(`公告 ${kinds.join()}`, async () => {
      if (!this.#hasFinalised) await this.#finalise(chair, places);
      await chair.locator('.printout').waitFor();
      await this.#recordNotices(stage, chair, places);
      const titles = chair.locator('.sheet-paper .notice h1');
      await expect.poll(async () => new Set(await titles.allTextContents()).size).toBe(kinds.length);
      await printSheet(chair);

      if (poster !== chair) await this.reopenConsole(poster, chair.url());
      await poster.getByLabel(places.length > 1 ? '一次上传多张照片' : '选照片').setInputFiles(places.map(() => SCAN));
      await poster.getByText(`${places.length} 个已拍照`).waitFor();
      if (poster !== chair) await chair.reload();
      await chair.getByRole('link', { name: '去看下一步' }).waitFor();
    });
  }

  async #finalise(page: Page, places: readonly string[]): Promise<void> {
    const where = page.getByLabel('贴在哪里');
    if ((await where.inputValue()) !== places.join('\n')) await where.fill(places.join('\n'));
    for (const [label, answer] of Object.entries(NOTICE_ANSWERS)) {
      const field = page.getByLabel(label);
      if ((await field.count()) > 0) await field.fill(answer);
    }

    await page.getByRole('button', { name: /定稿$/ }).click();
  }

  async #recordNotices(stage: Stage, page: Page, places: readonly string[]): Promise<void> {
    for (const id of page.url().split('/').pop()?.split(',') ?? []) {
      const notice = await stage.chair.ok<Schema<'Notice'>>('GET', `${stage.path}/notices/${id}`);
      expect(notice.places).toEqual(places);
      this.notices[notice.kind] = {
        text: notice.parts.map(({ text }) => text).join('\n'),
        digest: notice.digest ?? '',
      };
    }
  }

  /** Checks that no page logged an error or contacted another host, and prints the timings for each screen. */
  async finish(): Promise<void> {
    expect(this.clerks.flatMap(({ complaints, outside }) => [...complaints, ...outside])).toEqual([]);
    console.log(this.watch.toString());
    await Promise.all(this.clerks.map((clerk) => clerk.close()));
  }
}
