/** Measures the voting page's first paint. It uses wall time, so it needs an idle machine. */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasDemo, startDemo, TO_MAKE, type Demo } from './demo.ts';
import { executable, launch } from './site.ts';
import { openSlip } from './voter.ts';

describe.skipIf(!hasDemo || !executable)("the owner's page", () => {
  let demo: Demo;
  let browser: Browser;
  beforeAll(async () => {
    [demo, browser] = await Promise.all([startDemo(), launch()]);
  }, TO_MAKE);
  afterAll(async () => {
    await browser?.close();
    demo?.stop();
  });

  it('first paint takes at most 1.5 s on a phone six times slower than this machine', async () => {
    const link = demo.slip();
    const times: number[] = [];
    for (let look = 0; look < 5; look += 1) {
      const { page, context } = await openSlip(browser, 'about:blank');
      const session = await context.newCDPSession(page);
      await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });
      await page.goto(link);
      await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0);
      times.push(
        await page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Infinity),
      );
      await context.close();
    }
    const [, , median = Infinity] = times.sort((one, other) => one - other);
    expect(median).toBeLessThan(1500);
  });
});
