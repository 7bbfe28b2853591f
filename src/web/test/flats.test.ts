import { expect, it } from 'vitest';
import { findLoneFlat, matchBuildings, matchFlats, readAddress } from '../src/base/identity/flats.ts';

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
