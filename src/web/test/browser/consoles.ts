/** Staff consoles that stay open for one step of a story. */
import { expect, test, type Browser, type Page } from '@playwright/test';
import { sitDown, type Clerk } from './desk.ts';
import type { Person, Program } from './program.ts';

export class Consoles {
  readonly #browser: Browser;
  readonly #program: Program;
  readonly #clerks: Clerk[] = [];

  constructor(browser: Browser, program: Program) {
    this.#browser = browser;
    this.#program = program;
  }

  async open(person: Person, screen = '/'): Promise<Page> {
    const clerk = await sitDown(this.#browser, this.#program, person, screen);
    this.#clerks.push(clerk);
    return clerk.page;
  }

  /**
   * Runs a `test.step`, closes its consoles and checks that they reported no errors. A console left open would keep
   * polling after the next clock jump has expired its session.
   */
  step(title: string, body: () => Promise<void>): Promise<void> {
    return test.step(title, async () => {
      await body();

      const clerks = this.#clerks.splice(0);
      for (const { close } of clerks) await close();
      expect(clerks.flatMap(({ complaints, outside }) => [...complaints, ...outside])).toEqual([]);
    });
  }
}
