/** A visitor who takes the steps of the demo's tour, in either language. */
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { TO_MAKE } from './demo.ts';
import { shoot } from './site.ts';
import { readCode } from './voter.ts';

export class Tourist {
  clicks = 0;
  readonly #page: Page;
  readonly #language: 'zh' | 'en';

  constructor(page: Page, language: 'zh' | 'en') {
    this.#page = page;
    this.#language = language;
    page.setDefaultTimeout(120_000);
  }

  async #click(target: Locator): Promise<void> {
    this.clicks += 1;
    await target.click();
  }

  press(name: RegExp): Promise<void> {
    return this.#click(this.#page.getByRole('button', { name }));
  }

  #goOn(): Promise<void> {
    return this.#click(this.#page.locator('.foot .button.main'));
  }

  async #readHint(hint: RegExp, picture: string): Promise<void> {
    await this.#page.locator('.demo-hint', { hasText: hint }).waitFor();
    await shoot(this.#page, `tour-${picture}-${this.#language}`);
  }

  async #enterSmsCode(): Promise<void> {
    await this.#page.locator('.demo-bar').waitFor();
    await this.#goOn();
    await this.press(/帮我填上|Fill it in/);
    await this.#goOn();
  }

  /** Goes from the registration form to the public list of candidates, which must include `name`. */
  async standForElection(name: string): Promise<void> {
    await this.#register(name);
    await this.#nominate();
    await this.#review();
    await this.#publish();

    await this.press(/看公布的名单|See the public list/);
    await this.#page.locator('.candidates h2', { hasText: name }).waitFor();
    await this.#readHint(/到此完成|finished this part/, 'candidates');
    expect(await this.#page.locator('.candidates > li').count()).toBe(6);
  }

  async #register(name: string): Promise<void> {
    await this.#page.getByLabel(/您的姓名|Your name/).fill(name);
    await this.#readHint(/填个名字|enter a name/, 'register');
    await this.#goOn();
    await this.#readHint(/不用传照片|not need photos/, 'registered');
  }

  async #nominate(): Promise<void> {
    await this.press(/去报名参选|Nominate yourself/);
    await this.#page.waitForURL(/#\/nominate/);
    await this.#enterSmsCode();

    await this.#click(this.#page.getByLabel(/我承诺|I pledge/));
    await this.#click(this.#page.getByLabel(/我同意公开|I agree/));
    await this.#readHint(/在名册上了|on the roll/, 'nominate');
    await this.#goOn();
  }

  async #review(): Promise<void> {
    await this.press(/当主任审查报名|Review as the director/);
    await this.#click(this.#page.getByRole('link', { name: /审查下一份|Review the next/ }));
    await this.#readHint(/两个人审查|two reviews/, 'review');
    await this.press(/^(?:符合，通过|Yes, accept)/);
  }

  async #publish(): Promise<void> {
    await this.press(/去公布名单|Publish the list/);
    await this.#readHint(/核对名单|Check the list/, 'publish');

    await this.press(/核对名单，准备公布|Check the list, then/);
    // There is no warning if the other community's voting was extended past the deadline for nominations.
    await this.#page.getByRole('dialog').locator('.checks').waitFor();
    for (const tick of await this.#page.locator('.warnings-tick input').all()) await this.#click(tick);
    await shoot(this.#page, `tour-confirm-${this.#language}`);
    await this.press(/^(?:公布候选人|Publish the candidates)$/);
  }

  /** Decodes the QR code on the front page from its pixels. */
  scanSlip(): Promise<string> {
    return readCode(this.#page, this.#page.locator('.tour-slip .code'));
  }

  async chooseCandidates(): Promise<void> {
    await this.#enterSmsCode();
    for (let place = 0; place < 5; place += 1) await this.#click(this.#page.locator('button.person').nth(place));
  }

  async answerProposals(): Promise<void> {
    await this.#goOn();
    for (const item of [2, 3, 4]) {
      await this.#page.locator('.step', { hasText: new RegExp(`^\\D*${item}`) }).waitFor();
      await this.#click(this.#page.locator('button.answer').first());
      await this.#goOn();
    }
    await this.#page
      .getByText(/还没有投出|not been cast yet/)
      .first()
      .waitFor();
  }

  async cast(): Promise<void> {
    await this.#goOn();
    await this.#page.getByRole('heading', { name: /已投票|Your vote is recorded/ }).waitFor();
  }

  async openDesk(): Promise<void> {
    await this.press(/当组长计票|Count as the chair/);
    await this.#page.getByRole('button', { name: /跳到投票截止|Close voting/ }).waitFor();
  }

  async count(): Promise<void> {
    await this.press(/跳到投票截止|Close voting/);
    await this.press(/请大家开票计票|Count the votes/);
    await this.#page.waitForURL(/\/result$/, { timeout: TO_MAKE });
  }

  async verify(): Promise<void> {
    await this.press(/当核对人验结果|Verify the result/);
    await this.#page.getByRole('heading', { name: /全部检查通过|Every check passed/ }).waitFor({ timeout: TO_MAKE });
  }
}
