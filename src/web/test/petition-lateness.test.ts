/** Tests the message shown when the response to a petition is overdue. */
import { expect, it } from 'vitest';
import { describeLateness, type Petition } from '../src/base/petition.ts';

const describe = (answer: Partial<Petition>) => describeLateness(answer as Petition)?.zh;

it('lateness is measured by the announced voting date, or by today if there is none', () => {
  expect(describe({})).toBeUndefined();
  expect(describe({ days_late: 2 })).toBe('这个日子已经过了 2 天。');
  expect(describe({ days_late: 2, answering_poll: 'p' })).toBe('投票还没有开始，预计至少晚 2 天。业主可以找街道。');
  expect(describe({ voting_day: '2026-04-02' })).toBe('投票定在 2026年4月2日开始。');
  expect(describe({ voting_day: '2026-04-25', days_late: 23 })).toBe('投票定在 2026年4月25日开始，晚了 23 天。');
});
