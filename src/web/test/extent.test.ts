/** When the desk warns that the whole estate decides and pays. */
import { expect, it } from 'vitest';
import { hasParts, type Stair } from '../src/desk/extent/extent.ts';

const stairsOf = (...places: [building: string, stair: string][]): Stair[] =>
  places.map(([building, stair]) => ({ building, stair }) as Stair);

it('an estate has parts to choose unless its roll has one stair or names no building', () => {
  expect(hasParts(stairsOf(['1', '']))).toBe(false);
  expect(hasParts(stairsOf(['', '1'], ['', '2']))).toBe(false);
  expect(hasParts(stairsOf(['1', '1'], ['1', '2']))).toBe(true);
  expect(hasParts([])).toBe(true);
});
