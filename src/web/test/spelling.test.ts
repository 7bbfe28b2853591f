/** Checks that the web app parses buildings and floors as the service does. */
import { expect, it } from 'vitest';
import { findBuildingKeys, readFloor, toBuildingKey } from '../src/base/spelling.ts';
import { vectors } from './support.ts';

const { buildings, floors } = vectors<{
  buildings: { typed: string; key: string }[];
  floors: { typed: string; floor: number | null }[];
}>('typed-v1.json');

it('a building is recognised in any spelling', () => {
  for (const { typed, key } of buildings) expect(toBuildingKey(typed), typed).toBe(key);
  expect(findBuildingKeys('三栋、12号楼和二十一幢换2部电梯')).toEqual(['3', '12', '21']);
});

it('a floor is parsed when the numbering is unambiguous', () => {
  for (const { typed, floor } of floors) expect(readFloor(typed) ?? null, typed).toBe(floor);
});
