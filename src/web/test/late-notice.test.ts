/** When the pages stop promising a voting's first day. */
import { expect, it } from 'vitest';
import { hasLateNotice } from '../src/base/late-notice.ts';

const isLate = (ends?: string, more = {}) =>
  hasLateNotice({ state: 'announced', meeting: { opens: '2027-03-30T01:00:00Z' }, periods: [{ period: 'notice', ends }], overrides: [], ...more } as never);

it('a notice is late if its period outlasts the start, until the chair has decided', () => {
  expect([isLate('2027-03-29T16:00:00Z'), isLate('2027-03-31T16:00:00Z'), isLate(undefined)]).toEqual([false, true, false]);
  expect(isLate('2027-03-31T16:00:00Z', { overrides: [{ period: 'notice' }] })).toBe(false);
  expect(isLate('2027-03-31T16:00:00Z', { state: 'open' })).toBe(false);
});
