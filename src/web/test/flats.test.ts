import { expect, it } from 'vitest';
import { toChineseFlat, translateFlat } from '../src/base/flat-label.ts';
import { findLoneFlat, matchBuildings, matchFlats, readAddress } from '../src/base/identity/flats.ts';
import { stripEnglishLabels } from '../src/base/spelling.ts';

const FLATS = ['1', '2'].flatMap((stair) => ['501', '502', '601'].map((room) => ({ building: '3', stair, room })));
const suggest = (typed: string): string[] => matchFlats(typed, FLATS).map(({ stair, room }) => `${stair}-${room}`);

it('the browser splits only purely numeric addresses', () => {
  expect(['３－２－５０１', '3 501', '三栋501'].map(readAddress)).toEqual([
    { building: '3', stair: '2', room: '501' },
    { building: '3', stair: '', room: '501' },
    { building: '', stair: '', room: '三栋501' },
  ]);
});

it('a flat is suggested when it is typed as the English screens show it', () => {
  const typed = 'Building 3, Stairwell 2, Flat 501';
  expect(matchBuildings(typed, ['2', '3'])).toEqual(['3']);
  expect(suggest(typed)).toEqual(['2-501']);
});

it('a building is matched by its whole number or its name', () => {
  const buildings = ['3', '30', '二期3栋', '车位'];
  expect(['3-2', '三号楼2单元', '二期3栋5', '车位B', '4'].map((typed) => matchBuildings(typed, buildings))).toEqual([
    ['3', '二期3栋'],
    ['3', '二期3栋'],
    ['二期3栋'],
    ['车位'],
    [],
  ]);
});

it('flats are suggested from a partial address, even without the stairwell', () => {
  expect(['3-2-50', '三栋2单元6', '3栋501', '3-2-7'].map(suggest)).toEqual([
    ['2-501', '2-502'],
    ['2-601'],
    ['1-501', '2-501'],
    [],
  ]);
});

it('a whole room number is enough where only one flat has it', () => {
  const oneStair = FLATS.slice(0, 3);
  for (const typed of ['502', '５０２室', '3-502', '3号楼0502'])
    expect(findLoneFlat(typed, oneStair), typed).toBe(FLATS[1]);
  for (const typed of ['60', '4-502', '3-2-502', '车位502'])
    expect(findLoneFlat(typed, oneStair), typed).toBeUndefined();
  expect(findLoneFlat('502', FLATS)).toBeUndefined();
});

it('an English address is split, also when it is copied with non-breaking spaces', () => {
  expect(readAddress('Building\u00a03, Stairwell\u00a02, Flat\u00a0501')).toEqual(FLATS[3]);
  expect(findLoneFlat('Building 3, Flat 502', FLATS.slice(0, 3))).toBe(FLATS[1]);
  expect(stripEnglishLabels('东楼, Stairwell 2, Flat 501')).toBe('东楼-2-501');
});

it('a leading stairwell is not read as a building', () => {
  expect(readAddress('Stairwell 3, Flat 502').building).toBe('');
  expect(findLoneFlat('Stairwell 3, Flat 502', FLATS.slice(0, 3))).toBeUndefined();
});

it.each([
  ['1-3-502', 'Building 1, Stairwell 3, Flat 502'],
  ['1栋1单元501', 'Building 1, Stairwell 1, Flat 501'],
  ['3栋', 'Building 3'],
  ['3-501', '3-501'],
  ['车位B12', '车位B12'],
])('the stored flat %s reads %s in English and is unchanged in Chinese', (zh, en) => {
  expect(translateFlat(zh)).toEqual({ zh, en });
});

it('only a flat in the English format is converted to Chinese', () => {
  const typed = ['Building 3, Stairwell 2, Flat 501', 'Building 3, Flat 501', '3-2-501'];
  expect(typed.map(toChineseFlat)).toEqual(['3栋2单元501', '3栋501', '3-2-501']);
});
