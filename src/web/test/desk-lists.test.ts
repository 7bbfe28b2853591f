/** Tests the consultation forms, including the dates of paper responses and the fields copied from a poll. */
import { expect, it } from 'vitest';
import { emptyPoll, newQuestion } from '../src/desk/items/questions.ts';
import { toRequestBody, emptyList, fromPoll, TEMPLATES } from '../src/desk/lists/form.ts';
import { findSigningDays, findSigningTime } from '../src/desk/lists/signed-at.ts';
import { describeSigning } from '../src/desk/lists/words.ts';

it('dates a paper response at the end of its day, but never after the consultation closes', () => {
  const period = { opens_at: '2026-03-02T01:00:00Z', closes_at: '2026-03-09T16:00:00Z' };
  const during = Date.parse('2026-03-05T02:00:00Z');
  const after = Date.parse('2026-03-12T02:00:00Z');
  expect(findSigningDays(period, during)).toEqual({ first: '2026-03-02', last: '2026-03-05' });
  expect(findSigningDays(period, after).last).toBe('2026-03-09');
  expect(findSigningTime('2026-03-05', period)).toBe('2026-03-05T15:59:59.000Z');
  expect(findSigningTime('2026-03-04', period)).toBe('2026-03-04T15:59:59.000Z');
  expect(findSigningTime('2026-03-09', period)).toBe('2026-03-09T15:59:59.000Z');
});

it('shows no time for a paper response, since only its date is known', () => {
  const at = '2026-03-04T15:59:59Z';
  expect(describeSigning('paper', at).zh).toMatch(/^纸质 · .*3月4日$/);
  expect(describeSigning('paper', at).en).not.toMatch(/\d:\d/);
  expect(describeSigning('phone', at).zh).toMatch(/3月4日.*23:59$/);
});

it('inserts input literally into a template’s placeholders', () => {
  const { text } = toRequestBody({ ...emptyList(), ...TEMPLATES.lift.fill(), values: { 电梯装在哪里: '北侧$&' } });
  expect(text).toContain('拟在北侧$&加装电梯一部，预计总费用【请填写：');
});

it('appends the unit to a price', () => {
  const write = (price: string): string =>
    toRequestBody({ ...emptyList(), ...TEMPLATES.lift.fill(), values: { 预计总费用是多少元: price } }).text;
  for (const price of ['480000', '48万', '４８ 万元'])
    expect(write(price), price).toContain('预计总费用480,000.00 元。');
  expect(write('约 48 万元')).toContain('预计总费用约 48 万元。');
});

it('copies the title, text, amount, scope and attachments of a poll’s proposal', () => {
  const annex = { title: '报价', sha256: 'ab', bytes: 1 };
  const matter = {
    ...newQuestion('use_of_fund', []),
    title: '是否修屋顶',
    text: '重做防水。',
    amount: 1_000_050,
    annexes: [annex],
  };
  const poll = {
    ...emptyPoll(),
    title: '屋顶',
    text: '漏了三年。',
    extent: [{ building: '3' }],
    annexes: [annex],
    questions: [matter],
  };
  expect(toRequestBody(fromPoll(poll, matter))).toMatchObject({
    purpose: 'signed_vote',
    subject: 'use_of_fund',
    title: '是否修屋顶',
    text: '漏了三年。\n重做防水。\n金额：10,000.50 元。',
    extent: [{ building: '3' }],
    annexes: [annex],
  });
});
