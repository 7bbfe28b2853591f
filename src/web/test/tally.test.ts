/** Tests the staff console's calculations for tellers and the chair. */
import { expect, it } from 'vitest';
import { addPapers, readArea, readMarks, type Item } from '../src/desk/papers/tally.ts';
import { rankStairs } from '../src/desk/voting/gap.ts';

const MATTER: Item = { type: 'matter', title: '', text: '', subject: 'other_major', majority: 'ordinary' };
function committee(length: number, vote: 'up_to_seats' | 'each' = 'up_to_seats'): Item {
  const candidates = Array.from({ length }, () => ({ name: '', building: '', age_band: '', plans: '', resume: '' }));
  return { type: 'committee', title: '', text: '', scope: 'whole', seats: 2, alternates: 0, vote, candidates };
}
const weight = (people: number, area: number) => ({ people, area });

it('parses areas exactly, with any input method', () => {
  expect(['89.56', '８９。５', '1.15', '80', '89.567', '8 9', '', '-1'].map(readArea)).toEqual([
    8956,
    8950,
    115,
    8000,
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
});

it('accepts a single answer to a choice, even a two-digit one', () => {
  const offers = Array.from({ length: 9 }, () => ({ name: '', cells: [] }));
  const choice: Item = {
    type: 'choice',
    title: '',
    text: '',
    subject: 'other_major',
    majority: 'ordinary',
    columns: [],
    offers,
  };
  expect(['9', '11', '12', '1.2', '0'].map((text) => readMarks(choice, text))).toEqual([
    [[8]],
    [[10]],
    'unreadable',
    'too_many',
    'blank',
  ]);
});

it('parses ballot marks and refuses ambiguous input', () => {
  expect(['12', '1.2', '123', '11', '6', '', '0', '-'].map((text) => readMarks(committee(5), text))).toEqual([
    [[0, 1]],
    [[0, 1]],
    'too_many',
    'unreadable',
    'unreadable',
    'unreadable',
    'blank',
    'invalid',
  ]);
  expect(readMarks(committee(12), '12')).toEqual([[11]]);
  expect(['131', '13', '141'].map((text) => readMarks(committee(3, 'each'), text))).toEqual([
    [[0], [2], [0]],
    'unreadable',
    'unreadable',
  ]);
  expect(readMarks(MATTER, '12')).toBe('unreadable');
});

it('sums the voter counts and floor areas for each question', () => {
  const [first, second, matter] = addPapers(
    [committee(2, 'each'), MATTER],
    [
      ['80.1', '12', '1'],
      ['70.2', '13', '0'],
      ['60', '-', '1'],
    ],
  );
  const none = weight(0, 0);
  expect(first).toEqual({
    options: [weight(2, 15_030), none, none],
    valid: weight(2, 15_030),
    blank: none,
    invalid: weight(1, 6000),
  });
  expect(second?.options).toEqual([none, weight(1, 8010), weight(1, 7020)]);
  expect(matter).toEqual({
    options: [weight(2, 14_010), none, none],
    valid: weight(2, 14_010),
    blank: weight(1, 7020),
    invalid: none,
  });
});

it('ranks stairwells by voter count or floor area, whichever is below the quorum', () => {
  const stair = (building: string, people: number, area: number) => ({
    building,
    stair: '',
    handed_over: 0,
    canvassers: [],
    turnout: { entitled: weight(people + 1, area + 1), took_part: weight(1, 1) },
  });
  const stairs = [stair('flats', 10, 500), stair('shops', 2, 3000)];
  const first = (people: number, area: number) => {
    const { ranked, enough } = rankStairs(stairs, weight(people, area));
    return ranked.slice(0, enough).map(({ building }) => building);
  };
  expect([first(5, 0), first(0, 2000), first(11, 100), first(0, 0), first(13, 0)]).toEqual([
    ['flats'],
    ['shops'],
    ['flats', 'shops'],
    [],
    [],
  ]);
});
