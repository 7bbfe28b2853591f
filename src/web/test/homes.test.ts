/** Tests which of the selected homes each action takes, and the turnout that includes the boxes. */
import { expect, it, vi } from 'vitest';
import { canPrint, canTick, takePrintJob } from '../src/desk/homes/bulk.ts';
import type { Home } from '../src/desk/homes/homes.ts';
import { listStaffSides } from '../src/desk/voting/estimate.ts';

vi.mock('../src/base/form.ts', () => ({}));
vi.mock('../src/desk/client.ts', () => ({}));

const createHome = (details: Partial<Home>): Home => ({
  number: 1,
  building: '1',
  stair: '1',
  room: '101',
  name: '王**',
  other_flats: [],
  state: 'delivered',
  marks: [],
  delivery: 'handed_over',
  visits: [],
  ...details,
});

it.each<[Partial<Home>, boolean, boolean]>([
  [{ action: 'visit' }, true, true],
  [{ state: 'wants_paper', action: 'print_paper' }, true, false],
  [{ state: 'wants_paper', action: 'answer_request' }, false, true],
  [{ state: 'wants_paper', action: 'replace_paper' }, false, true],
  [{ state: 'has_paper', action: 'tick' }, false, true],
  [{ state: 'took_part' }, false, false],
  [{ state: 'seen_at_box' }, false, false],
  [{ is_owner_unknown: true, action: 'visit' }, false, false],
])('a home with %o is printed: %s, and ticked: %s', (details, isPrinted, isTicked) => {
  expect([canPrint(createHome(details)), canTick(createHome(details))]).toEqual([isPrinted, isTicked]);
});

it('a print job has at most 500 ballots, and splits a stairwell only if that is larger', () => {
  const createHomes = (perStairwell: number): Home[] =>
    Array.from({ length: 780 }, (_, index) => createHome({ stair: String(Math.floor(index / perStairwell)) }));

  expect([12, 600].map((size) => takePrintJob(createHomes(size)).length)).toEqual([492, 500]);
});

it('the shortfall includes the boxes, and says how certain it is', () => {
  const recorded = { people: 2, area: 200 };
  const describe = (ticked: number, papersOut: number, isAreaRounded = false): string[] => {
    const estimate = { took_part: { people: 2 + ticked, area: 200 + 100 * ticked }, ticked, papers_out: papersOut };
    const turnout = { took_part: recorded, entitled: { people: 9, area: 900 }, estimate };
    return listStaffSides({ ...turnout, area_is_rounded: isAreaRounded }).map(({ gap }) => gap.zh);
  };

  expect(describe(3, 1)).toEqual(['估计还差 1 人', '估计还差 1.00 ㎡']);
  expect(describe(0, 1)).toEqual(['最多还差 4 人', '最多还差 4.00 ㎡']);
  expect(describe(0, 0, true)).toEqual(['还差 4 人', '最多还差 4.00 ㎡']);
});

it('a quorum that is on record stays certain when homes are seen at a box', () => {
  const estimate = { took_part: { people: 7, area: 600 }, ticked: 1, papers_out: 0 };
  const turnout = { took_part: { people: 6, area: 500 }, entitled: { people: 9, area: 900 }, estimate };

  expect(listStaffSides(turnout).map(({ gap }) => gap.zh)).toEqual(['✓ 够了', '✓ 估计够了']);
});
