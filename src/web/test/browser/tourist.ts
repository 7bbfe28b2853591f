/** A visitor who takes the steps of the demo's tour, in either language. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './fixtures.ts';
import { shoot } from './site.ts';
import { readCode } from './voter.ts';

/** Some steps wait for hundreds of ballots to be cast, counted or verified. Only the test's own limit applies to them. */
export const PATIENTLY = { timeout: 0 };

/** Leaves out tags such as "awaiting review", and the reminder on every ballot's summary that it is not cast yet. */
const WARNING = ':is(.warn, .bad, .warnings, .results ~ .note, [role=alert]):not(.tag, :has(#not-cast)):visible';

export class Tourist {
  clicks = 0;
  /** The text of every warning on the screens that the visitor has seen. */
  readonly warnings = new Set<string>();
  readonly #page: Page;
  readonly #language: 'zh' | 'en';

  constructor(page: Page, language: 'zh' | 'en') {
    this.#page = page;
    this.#language = language;
    page.setDefaultTimeout(120_000);
  }

  async #noteWarnings(): Promise<void> {
    const texts = await this.#page.locator(WARNING, { hasText: /\S/ }).allInnerTexts();
    for (const text of texts) this.warnings.add(text);
  }

  async #look(picture: string): Promise<void> {
    await this.#noteWarnings();
    await shoot(this.#page, `tour-${picture}-${this.#language}`);
  }

  async #click(target: Locator): Promise<void> {
    await target.waitFor();
    await this.#noteWarnings();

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
    await this.#look(picture);
  }

  async #enterSmsCode(): Promise<void> {
    await this.#page.locator('.demo-bar').waitFor();
    await this.#goOn();
    await this.press(/帮我填上|Fill it in/);
    await this.#goOn();
  }

  /** Starts at the registration form, and ends when the nomination has been submitted. */
  async standForElection(name: string): Promise<void> {
    await this.#register(name);
    await this.#nominate();
  }

  async findAmongCandidates(name: string): Promise<void> {
    await this.press(/看候选人名单|See the candidates/);
    await this.#page.locator('.candidates h2', { hasText: name }).waitFor(PATIENTLY);
    await this.#readHint(/该您投了|your turn/, 'candidates');
    expect(await this.#page.locator('.candidates > li').count()).toBe(6);
  }

  async #register(name: string): Promise<void> {
    await this.#page.getByLabel(/您的姓名|Your name/).fill(name);
    await this.#readHint(/填个名字|enter a name/, 'register');
    await this.#goOn();
    await this.#readHint(/通过您的登记|approve your registration/, 'registered');
  }

  async #nominate(): Promise<void> {
    await this.press(/去报名参选|Nominate yourself/);
    await this.#page.waitForURL(/#\/nominate/);
    await this.#enterSmsCode();

    await this.#click(this.#page.getByLabel(/我承诺|I pledge/));
    await this.#click(this.#page.getByLabel(/我同意公开|I agree/));
    await this.#readHint(/在名册上了|on the roll/, 'nominate');
    await this.#goOn();
    await this.#readHint(/审查您的报名|review your nomination/, 'nominated');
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
    await this.#waitForSummary();
  }

  /** Marks `name` and four other candidates, on a ballot that has no other questions. */
  async chooseWithOthers(name: string): Promise<void> {
    await this.#enterSmsCode();
    await this.#click(this.#page.locator('button.person', { hasText: name }));

    const others = this.#page.locator('button.person', { hasNotText: name });
    for (let place = 0; place < 4; place += 1) await this.#click(others.nth(place));
    await this.#look('ballot');

    await this.#goOn();
    await this.#waitForSummary();
    await this.#look('summary');
  }

  #waitForSummary(): Promise<void> {
    return this.#page
      .getByText(/还没有投出|not been cast yet/)
      .first()
      .waitFor();
  }

  async cast(): Promise<void> {
    await this.#goOn();
    await this.#page.getByRole('heading', { name: /已投票|Your vote is recorded/ }).waitFor();
  }

  async openDesk(): Promise<void> {
    await this.press(/去工作台计票|Go to the count/);
    await this.#page.getByRole('button', { name: /跳到投票截止|Close voting/ }).waitFor();
    await this.#page.waitForLoadState('networkidle');
    await this.#look('console');
  }

  async count(): Promise<void> {
    await this.press(/跳到投票截止|Close voting/);
    await this.press(/请大家开票计票|Count the votes/);
    await this.#page.waitForURL(/\/result$/, PATIENTLY);
    await this.#page
      .getByText(/^表决有效|^The poll is valid/)
      .first()
      .waitFor();
    await this.#look('result');
  }

  async verify(): Promise<void> {
    await this.press(/当核对人验结果|Verify the result/);
    await this.#page.getByRole('heading', { name: /全部检查通过|Every check passed/ }).waitFor(PATIENTLY);
    await this.#look('verified');
  }
}
