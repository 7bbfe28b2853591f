import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { noticeClock, serviceNow } from '../src/base/service.ts';

const DAY = 86_400_000;
const NOW = Date.parse('2026-03-02T01:00:00Z');

const responseAt = (time: number, caching = 'no-store'): Response =>
  new Response(null, { headers: { Date: new Date(time).toUTCString(), 'Cache-Control': caching } });

beforeEach(() => {
  vi.setSystemTime(NOW + 10 * DAY);
  noticeClock(responseAt(NOW));
});
afterEach(() => void vi.useRealTimers());

it('uses the server time when the phone clock is ten days ahead', () => {
  expect(serviceNow()).toBe(NOW);

  vi.setSystemTime(NOW + 11 * DAY);
  expect(serviceNow()).toBe(NOW + DAY);
});

it('ignores a response that has no date or may come from a cache', () => {
  noticeClock(new Response(), true);
  noticeClock(responseAt(NOW - DAY, 'public, max-age=60'));

  expect(serviceNow()).toBe(NOW);
});

it("adjusts with the next fresh response when the phone's clock is changed", () => {
  vi.setSystemTime(NOW - DAY);
  noticeClock(responseAt(NOW, 'public, max-age=60'), true);

  expect(serviceNow()).toBe(NOW);
});
