/** Tests when the console warns that the whole community will vote and pay. */
import { expect, it } from 'vitest';
import { hasParts, type Stair } from '../src/desk/scope/scope.ts';

const stairsOf = (...places: [building: string, stair: string][]): Stair[] =>
  places.map(([building, stair]) => ({ building, stair }) as Stair);

it('a smaller scope can be chosen unless the roll has one stairwell or no buildings', () => {
  expect(hasParts(stairsOf(['1', '']))).toBe(false);
  expect(hasParts(stairsOf(['', '1'], ['', '2']))).toBe(false);
  expect(hasParts(stairsOf(['1', '1'], ['1', '2']))).toBe(true);
  expect(hasParts([])).toBe(true);
});
