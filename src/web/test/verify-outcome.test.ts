/** Tests the order and status labels of candidates on the verifier page. */
import { expect, it } from 'vitest';
import { decideCommittee, type Committee } from '../src/audit/outcome/committee.ts';
import { ZERO, type Weight } from '../src/audit/outcome/weight.ts';
import type { CommitteeResult } from '../src/audit/record/decide.ts';
import type { Strike } from '../src/audit/record/strikes.ts';
import { outcomeOf, rankCandidates } from '../src/verify/outcome.ts';

const weigh = (people: number, area: number): Weight => ({ people: BigInt(people), area: BigInt(area) });

/** Decides an election for two seats and one alternate, in which all 100 owners (100 units of area) took part. */
function elect(votes: Readonly<Record<string, Weight>>, struck: readonly Strike[] = []): CommitteeResult {
  const committee: Committee = {
    seats: 2,
    least: 1,
    alternates: 1,
    ranking: 'people_then_area',
    blank: 'participates',
  };
  const both = { total: weigh(100, 100), valid: weigh(100, 100), blank: ZERO, invalid: ZERO };
  const readings = decideCommittee(
    committee,
    both,
    Object.values(votes),
    struck.map(({ candidate }) => candidate),
  );
  const options = Object.entries(votes).map(([name, own]) => ({ name, both: own, electronic: own, paper: ZERO }));
  return {
    type: 'committee',
    title: '',
    committee,
    each: false,
    turnout: { both, electronic: both, paper: both },
    options,
    readings,
    sentences: [],
    struck,
  };
}
const list = (item: CommitteeResult): string =>
  rankCandidates(item)
    .map(({ name, standing }) => `${name} ${standing.zh}`)
    .join(', ');

it('elected candidates come first, and the others show why they were not elected', () => {
  const withdrew: Strike = {
    item: 0,
    candidate: 0,
    name: 'A',
    cause: 'withdrew',
    reason: undefined,
    authority: '',
    uuid: '',
    digest: '',
  };
  const item = elect(
    {
      A: weigh(99, 99),
      B: weigh(60, 60),
      C: weigh(90, 50),
      D: weigh(70, 70),
      E: weigh(80, 80),
      F: weigh(50, 90),
      G: weigh(55, 55),
      H: weigh(1, 1),
    },
    [withdrew],
  );
  expect(list(item)).toBe('E 当选, D 当选, A 本人已退出, C 面积未过半, B 候补, G 未当选, F 人数未过半, H 都未过半');
  expect(outcomeOf(item)).toMatchObject({ verdict: 'complete', elected: 2 });
});

it('an annulled election has no winners or alternates', () => {
  const item = { ...elect({ A: weigh(80, 80), B: weigh(70, 70), C: weigh(60, 60) }), isAnnulled: true };
  expect(list(item)).toBe('A 已撤销, B 已撤销, C 已撤销');
  expect(outcomeOf(item)).toMatchObject({ verdict: 'annulled', elected: 0 });
});

it('a tied seat stays unfilled', () => {
  expect(list(elect({ A: weigh(60, 60), B: weigh(60, 60), C: weigh(70, 70) }))).toBe('C 当选, A 得票相同, B 得票相同');
});

it('a public record lists a tie for a seat before the alternates', () => {
  const exact = elect({ A: weigh(60, 60), B: weigh(70, 70), C: weigh(70, 70), D: weigh(90, 90) });
  const committee = { ...exact.committee, alternates: 2 };
  const votes = exact.options.map(({ both }) => both);
  const item = { ...exact, committee, readings: decideCommittee(committee, exact.turnout.both, votes) };

  expect(list(item)).toBe('D 当选, B 得票相同, C 得票相同, A 候补');
  expect(list({ ...item, areaCheck: 'attested' })).toBe(list(item));
});
