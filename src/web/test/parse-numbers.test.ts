import { expect, it } from 'vitest';
import { parseArea, parseCount } from '../src/community/petitions/parse-numbers.ts';

it('parses common ways of writing an area, and refuses other text', () => {
  const typed = ['89.56', ' 89.5 ', '89', '８９。５６', '89.567', '62,400㎡', '89.56 平方米'];
  expect(typed.map(parseArea)).toEqual([8956, 8950, 8900, 8956, 8956, 6_240_000, 8956]);
  expect(['', '-3', '89,5', '八十九', '1e3', '6万', '6.2万平方米'].map(parseArea)).toEqual(Array(7).fill(undefined));
});

it('a number of owners must be an integer', () => {
  expect(['780', '７８０户', '1,200', '7.8', '2千', ''].map(parseCount)).toEqual([
    780,
    780,
    1200,
    undefined,
    undefined,
    undefined,
  ]);
});
