/** Tests assigning a batch of notice board photos to locations. */
import { expect, it } from 'vitest';
import { matchPlaces } from '../src/desk/notices/match.ts';

it('matches photos to locations by file name, and assigns the rest in order', () => {
  const places = ['1栋公告栏', '11栋公告栏', '小区东门', '西门'];
  expect(matchPlaces(['IMG_1.jpg', '11.jpg', '1栋.JPG', 'IMG_2.jpg'], places)).toEqual([
    '小区东门',
    '11栋公告栏',
    '1栋公告栏',
    '西门',
  ]);
  expect(matchPlaces(['西门.jpg'], places)).toEqual(['西门']);
});

it('does not guess if there are too few or too many photos', () => {
  expect(matchPlaces(['西门.jpg', '西门.png'], ['大门', '东门', '西门'])).toBeUndefined();
  expect(matchPlaces(['IMG_1.jpg', 'IMG_2.jpg'], ['大门'])).toBeUndefined();
});
