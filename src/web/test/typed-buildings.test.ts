import { expect, test } from 'vitest';
import { matchBuildings } from '../src/desk/people/typed-buildings.ts';

const ROLL = ['1号楼', '2号楼', '3号楼', '5号楼', '12号楼', '2-3', 'A座', '东 区', ''];

test.each([
  ['', [], []],
  ['5、1栋，a', ['1号楼', '5号楼', 'A座'], []],
  ['１２ 三号楼', ['3号楼', '12号楼'], []],
  ['3到12栋', ['3号楼', '5号楼', '12号楼'], []],
  ['2-3', ['2-3'], []],
  ['东 区,1,', ['1号楼', '东 区'], []],
  ['1、4、5-13、-2', ['1号楼'], ['4', '13', '-2']],
])('matches “%s” with the roll', (text, names, unknown) => {
  expect(matchBuildings(text, ROLL)).toEqual({ names, unknown });
});
