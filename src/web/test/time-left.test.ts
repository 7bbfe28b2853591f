/** Tests the verifier page's estimate of the remaining time. */
import { expect, it } from 'vitest';
import { watchPace } from '../src/verify/time-left.ts';

it('estimates the time left from the rate since the first ballots', () => {
  const estimate = watchPace();
  expect(estimate({ part: 0.05, ballots: 0 }, 0)).toBeUndefined();
  expect(estimate({ part: 0.1, ballots: 128 }, 60_000)).toBeUndefined();
  expect(estimate({ part: 0.1, ballots: 128 }, 61_000)).toBeUndefined();
  expect(estimate({ part: 0.2, ballots: 256 }, 90_000)).toEqual({ zh: '大约还要 4 分钟', en: 'About 4 minutes left' });
  expect(estimate({ part: 0.7, ballots: 896 }, 126_000)).toEqual({ zh: '大约还要 35 秒', en: 'About 35 seconds left' });
  expect(estimate({ part: 1, ballots: 900 }, 150_000)?.en).toBe('About 5 seconds left');
});
