import { describe, expect, it } from 'vitest';
import { money } from '../src/base/money.ts';
import { shares } from '../src/base/shares.ts';
import { shareAmong } from './share-among.ts';

const unit = (building: string, room: string, area = 5_810) => ({ address: { building, stair: '1', room }, area });

describe('shares of an amount', () => {
  it('gives leftover fen to the largest remainders, and to the first flat in a tie', () => {
    expect(shares(1_000_000, [5_810, 7_325, 9_040])).toEqual([262_007, 330_327, 407_666]);
    expect(shares(1_000_000, [5_810, 5_810, 5_810])).toEqual([333_334, 333_333, 333_333]);
    expect(shares(1, [0, 0])).toBeUndefined();
  });

  it('breaks ties by address, comparing numbers by value and text by bytes', () => {
    const ordered = [
      unit('02', '101'),
      unit('2', '101'),
      unit('2', '902'),
      unit('2', '1001'),
      unit('2A', '1'),
      unit('10', '1'),
      unit('西', '1'),
      unit('附', '1'),
    ];
    const found = shareAmong(3, [...ordered].reverse());
    expect(found.map((own) => own.unit)).toEqual(ordered);
    expect(found.map((own) => own.share)).toEqual([1, 1, 1, 0, 0, 0, 0, 0]);
  });

  it('sums to the total, is accurate to a fen and ignores input order, even beyond 2^53', () => {
    let seed = 1;
    const draw = (below: number): number => (seed = (seed * 48_271) % 2_147_483_647) % below;
    for (let round = 0; round < 300; round++) {
      const amount = draw(2 ** 30) * (round % 2 ? 4_000_037 : 1);
      const units = Array.from({ length: 1 + draw(40) }, (_, index) =>
        unit('1', String(index), 5_000 + 1_111 * draw(5)),
      );
      const total = BigInt(units.reduce((sum, { area }) => sum + area, 0));
      const found = shareAmong(amount, units);
      expect(found.reduce((sum, { share }) => sum + share, 0)).toBe(amount);
      for (const own of found) {
        const off = BigInt(own.share) * total - BigInt(amount) * BigInt(own.unit.area);
        expect(off > -total && off < total).toBe(true);
      }
      expect(shareAmong(amount, [...units].reverse())).toEqual(found);
    }
  });
});

it('formats an amount in fen as yuan', () => {
  expect([0, 7, 262_007, 100_000_000].map((fen) => money(fen).zh)).toEqual([
    '0.00 元',
    '0.07 元',
    '2,620.07 元',
    '1,000,000.00 元',
  ]);
});
