import { expect, it } from 'vitest';
import { parseOwners } from '../src/desk/roll/typed-owners.ts';

it.each([
  ['Lee, David', { name: 'Lee, David' }],
  ['Lee, David, E1234567, 13804310000', { name: 'Lee, David', id_number: 'E1234567', phone: '13804310000' }],
  ['Lee，David，13804310000', { name: 'Lee, David', phone: '13804310000' }],
  ['David Lee, E1234567', { name: 'David Lee', id_number: 'E1234567' }],
  ['Lee, David (deceased)', { name: 'Lee, David', is_deceased: true }],
  ['王建国（健在）', { name: '王建国', is_deceased: false }],
])('reads %s as one owner', (line, owner) => {
  expect(parseOwners(`\n${line}\n`)).toEqual([owner]);
});
