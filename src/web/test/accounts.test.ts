/** Tests the client-side validation of the accounts form. */
import { expect, it } from 'vitest';
import { initialFields, namePeriod, toRequestBody, validateEntry, type Fields } from '../src/desk/board/fields.ts';

const LAST = {
  entry: 'e',
  changed: false,
  period: { from: '2025-01-01', until: '2025-12-31' },
  accounts: { opening: 0, income: 1_200_000, spent: 0, closing: 1_200_000 },
};
const SOUND: Fields = {
  ...initialFields({ signer: 'owners_committee', works: [], relayed: [], street_signature: '湖滨街道办事处' }),
  kind: 'accounts',
  from: '2026-01-01',
  until: '2026-06-30',
  opening: 1_200_000,
  income: 850_000,
  spent: 430_000,
  annexes: [{ title: '收支明细', sha256: '', bytes: 1 }],
};
const listErrors = (changes: Partial<Fields>): string[] =>
  Object.keys(validateEntry({ ...SOUND, ...changes }, undefined, LAST, '2026-06-30'));

it('all errors in the accounts are reported together', () => {
  expect(listErrors({})).toEqual([]);
  expect(listErrors({ from: '2026-01-02', until: '2026-07-01', opening: 0, annexes: [] })).toEqual([
    'period/until',
    'period/from',
    'accounts/opening',
    'annexes',
  ]);
});

it('the closing balance is computed, even when it is a deficit', () => {
  const readClosing = (spent: number): number | undefined =>
    toRequestBody({ ...SOUND, spent }, undefined, undefined).accounts?.closing;
  expect([readClosing(430_000), readClosing(2_050_001)]).toEqual([1_620_000, -1]);
});

it('a final cost above the approved amount is accepted once confirmed', () => {
  const repair = { poll: 'p', poll_title: '屋顶', item: 0, name: '修屋顶', voted_sum: 100 };
  const fields: Fields = { ...SOUND, kind: 'fund', finalSum: 101 };
  const check = (isAboveVote: boolean): string[] =>
    Object.keys(validateEntry({ ...fields, isAboveVote }, repair, LAST, '2026-06-30'));
  expect([check(false), check(true)]).toEqual([['final_sum'], []]);
  expect(toRequestBody({ ...fields, isAboveVote: true }, repair, undefined).final_sum).toMatchObject({
    amount: 101,
    above_vote: true,
  });
});

it('only newer accounts must continue from the latest ones, and other entries need only a valid period', () => {
  expect(listErrors({ from: '2024-01-01', until: '2024-12-31', opening: 0 })).toEqual([]);
  expect(listErrors({ kind: 'contract', from: '2027-01-02', until: '2027-01-01', annexes: [] })).toEqual([
    'period/until',
  ]);
});

it('the title includes the months of the accounting period', () => {
  const titles = [
    namePeriod('2026-01-01', '2026-06-30'),
    namePeriod('2025-10-01', '2026-03-31'),
    namePeriod('2026-02-01', '2026-02-28'),
  ];
  expect(titles).toEqual(['2026年1月至6月', '2025年10月至2026年3月', '2026年2月']);
});
