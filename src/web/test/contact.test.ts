import { expect, it } from 'vitest';
import { isMistypedPhone } from '../src/public/objections/phone.ts';

it('a phone number of the wrong length is flagged, and other contacts are accepted', () => {
  const mistyped = ['1390000012', '139000001234', '+86 139 0000 012', '１３９００００', '601'];
  const sound = [
    '13900000123',
    '+86 139-0000-0123',
    '13900000123 13900000124',
    '0431-85551234',
    '85551234',
    '+852 5555 1234',
    '微信 lin88',
    '无',
  ];
  expect([...mistyped, ...sound].filter(isMistypedPhone)).toEqual(mistyped);
});
