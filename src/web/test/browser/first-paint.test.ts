/** Measures the voting page's first paint. It uses wall time, so it needs an idle machine. */
import { expect, test } from './fixtures.ts';
import { openSlip } from './voter.ts';

// Tracing would add to the measured time.
test.use({ trace: 'off' });

test('first paint takes at most 1.5 s on a phone six times slower than this machine', { tag: '@timed' }, async ({
  browser,
  demo,
}) => {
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
