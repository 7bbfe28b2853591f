import { expect, test } from 'vitest';
import { covers, extentSaid, overlap } from '../src/base/extent.ts';
import { hasShares, money } from '../src/base/money.ts';
import { readAmount, readBalance, writeAmount } from '../src/desk/items/amount.ts';

test('amounts are parsed in commonly typed and pasted formats', () => {
  for (const typed of [
    '12000',
    '12,000',
    '1.2万',
    '1.2万元',
    '１２，０００．００',
    ' ￥12 000元整\n',
    '人民币1。2万元',
    '1.2W',
    '12000.',
    '12000.000',
  ])
    expect(readAmount(typed), typed).toEqual({ fen: 1_200_000 });
  expect(['0.07', '1.005万', '28.123456万', '100亿', ' '].map(readAmount)).toEqual(
    [7, 1_005_000, 28_123_456, 10 ** 12, null].map((fen) => ({ fen })),
  );
});

test('an ambiguous or invalid amount is refused', () => {
  for (const typed of ['12,5', '1万2', '-5', '1e5', '1.2.3', '十万', '10-12万', '30元/㎡'])
    expect(readAmount(typed), typed).toEqual({ fault: 'form' });
  expect(['1.005', '0.00', '10000000000.01'].map(readAmount)).toEqual(
    ['fraction', 'zero', 'large'].map((fault) => ({ fault })),
  );
});

test('a formatted amount parses back to the same value', () => {
  for (const fen of [null, 1, 50, 100, 1_200_050, 10 ** 12]) expect(readAmount(writeAmount(fen))).toEqual({ fen });
});

test('a balance may be a deficit', () => {
  for (const typed of ['-1,200.05', '－1200.05元', '负1200.05', writeAmount(-120_005)])
    expect(readBalance(typed), typed).toEqual({ fen: -120_005 });
  expect([readBalance('-'), money(-120_005).zh, money(-5).zh]).toEqual([{ fault: 'form' }, '-1,200.05 元', '-0.05 元']);
});

test('only costs that owners pay are split, unless they agreed otherwise', () => {
  const byArea = { meaning: { share_basis: 'area' } };
  const roof = { type: 'matter', amount: 100, annexes: [{ title: '未约定分摊的说明' }], ...byArea };
  const offers = { type: 'choice', offers: [{}, { amount: 5 }], ...byArea };
  const others = [
    { ...roof, meaning: {} },
    { ...roof, amount: null },
    { ...roof, meaning: { share_basis: 'agreement' } },
  ];
  expect([roof, offers, ...others].map(hasShares)).toEqual([true, true, false, false, false]);
});

test('a scope has the same name as in the certificate', () => {
  const scope = [{ building: '3' }, { building: '5栋', stair: '2' }];
  expect(extentSaid(scope).zh).toBe('3栋、5栋2单元');
  expect(['1', '2'].map((stair) => covers(scope, { building: '5栋', stair }))).toEqual([false, true]);
});

test('two scopes overlap when they share a stairwell', () => {
  const others = [
    [],
    [{ building: '1' }],
    [{ building: '1', stair: '1' }],
    [{ building: '1', stair: '2' }],
    [{ building: '2' }],
  ];
  expect(others.map((other) => overlap([{ building: '1', stair: '1' }], other))).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
});
