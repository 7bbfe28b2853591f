/**
 * Tests counting the voters whose choice can be deduced from the totals, against brute force and the shared vectors.
 */
import { expect, it } from 'vitest';
import { countExposed, type Answers } from '../src/audit/exposure/count.ts';
import { equals, type Weight } from '../src/audit/outcome/weight.ts';
import { vectors } from './support.ts';

const totalOf = (areas: readonly bigint[]): Weight => ({
  people: BigInt(areas.length),
  area: areas.reduce((sum, area) => sum + area, 0n),
});

/** Counts exposed voters by trying every subset. */
function countByBruteForce(areas: readonly bigint[], { areMarks, options, empty }: Answers): number {
  const isIn = (group: number, voter: number): boolean => ((group >> voter) & 1) === 1;
  const all = Array.from({ length: 2 ** areas.length }, (_, group) =>
    totalOf(areas.filter((_area, voter) => isIn(group, voter))),
  );
  const fitting = [...options, ...empty].map((total) =>
    all.flatMap((own, group) => (equals(own, total) ? [group] : [])),
  );
  return areas.filter((_, voter) => {
    const mayBeIn = fitting.map((groups) => groups.some((group) => isIn(group, voter)));
    if (fitting.some((groups) => groups.every((group) => isIn(group, voter)))) return true;
    return areMarks ? mayBeIn.slice(0, options.length).includes(false) : mayBeIn.filter(Boolean).length === 1;
  }).length;
}

it('the count of exposed voters matches brute force, and never rises with a smaller search budget', () => {
  let seed = 1;
  const randomBelow = (bound: number): number => (seed = (seed * 48_271) % 2_147_483_647) % bound;
  const seen = new Set<string>();
  for (let run = 0; run < 600; run++) {
    // Cover repeated areas, similar areas, and areas that are many machine words apart in the table.
    const [kinds, step] = [
      [3, 1],
      [4, 32],
      [6, 37],
      [12, 1],
      [300, 1],
    ][randomBelow(5)] as [number, number];
    const areas = Array.from({ length: randomBelow(10) }, () => BigInt(5000 + randomBelow(kinds) * step));
    const votes = areas.map(() => randomBelow(8));
    const total = (chosen: readonly number[]): Weight =>
      totalOf(areas.filter((_, voter) => chosen.includes(votes[voter] as number)));
    const areMarks = randomBelow(2) === 0;
    const options = areMarks
      ? [
          [0, 1, 2, 3],
          [2, 3, 4, 5],
        ]
      : [[0, 1, 2], [3, 4], [5]];
    const question = { areMarks, options: options.map(total), empty: [[6], [7]].map(total) };
    const expected = countByBruteForce(areas, question);
    expect(countExposed(areas, [question]), `run ${run}`).toBe(expected);
    expect(countExposed(areas, [question], randomBelow(600)), `run ${run}`).toBeLessThanOrEqual(expected);
    seen.add(expected === 0 ? 'nobody' : expected === areas.length ? 'all' : 'some');
  }
  expect(seen.size).toBe(3);
});

interface Vector {
  readonly name: string;
  readonly areas: number[];
  readonly questions: [areMarks: boolean, totals: [people: number, area: number][]][];
  readonly exposed: number;
}

it.each(vectors<Vector[]>('exposure-v1.json'))('both verifiers count alike: $name', ({ areas, questions, exposed }) => {
  const answers = questions.map(([areMarks, pairs]): Answers => {
    const totals = pairs.map(([people, area]) => ({ people: BigInt(people), area: BigInt(area) }));
    return { areMarks, options: totals.slice(0, -2), empty: totals.slice(-2) };
  });
  expect(countExposed(areas.map(BigInt), answers)).toBe(exposed);
});
