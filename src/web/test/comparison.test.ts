/** Tests the table that compares bids. */
import { describe, expect, it } from 'vitest';
import { choiceRuleSaid } from '../src/base/choice.ts';
import { fitSideBySide, listPoints } from '../src/base/comparison.ts';

describe('comparison rows', () => {
  const offers = [
    { name: '甲', cells: ['五年', '', ' '], amount: 1_000_000 },
    { name: '乙', cells: ['三年', '含清运', ''] },
  ];
  const inWords = (shares?: (number | undefined)[]): string[][] =>
    listPoints(['保修', '备注', '其他'], offers, shares).map(({ name, values }) =>
      [name, ...values].map(({ zh }) => zh),
    );

  it('start with the amount, mark missing values, and omit rows that nobody filled in', () => {
    expect(inWords()).toEqual([
      ['金额', '10,000.00 元', '未写明'],
      ['保修', '五年', '三年'],
      ['备注', '未写明', '含清运'],
    ]);
  });

  it('show a zero share as an amount', () => {
    expect(inWords([0, undefined])[1]).toEqual(['您家预计分摊', '0.00 元', '未写明']);
  });
});

describe('the side-by-side layout', () => {
  const times = (count: number, text: string): string[] => Array.from({ length: count }, () => text);
  const PHONE = 390 / 18;
  const SMALL_PHONE = 320 / 18;
  const SMALL_PHONE_LARGE_TYPE = 320 / 22.5;

  it.each([PHONE, SMALL_PHONE, SMALL_PHONE_LARGE_TYPE])('three prices fit into %f em', (width) => {
    expect(fitSideBySide(times(3, '1.80 元/㎡·月'), width)).toBe(true);
  });

  it('nine offers never fit, however short', () => {
    expect(fitSideBySide(times(9, '是'), PHONE)).toBe(false);
  });

  it('a row does not fit if one of its texts is long', () => {
    expect(fitSideBySide(['是', '否', '字'.repeat(36)], PHONE)).toBe(true);
    expect(fitSideBySide(['是', '否', '字'.repeat(37)], PHONE)).toBe(false);
    expect(fitSideBySide(['是', '否', times(7, '字').join('\n')], PHONE)).toBe(false);
  });

  it('a number is never split across lines', () => {
    expect(fitSideBySide(times(3, '1,286,000.00 元'), SMALL_PHONE)).toBe(false);
    expect(fitSideBySide(times(2, '1,286,000.00 元'), SMALL_PHONE)).toBe(true);
  });
});

it('the rule’s description states the majority, and promises no further round after a run-off', () => {
  expect(choiceRuleSaid('ordinary', false).zh).toMatch(/过半.*再投一轮/);
  expect(choiceRuleSaid('special', true).zh).toMatch(/四分之三.*没有第三轮/);
});
