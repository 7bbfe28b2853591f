/** What the pages make of a result and a turnout that have no exact areas. */
import { describe, expect, it } from 'vitest';
import { describeSecrecy } from '../src/base/secrecy.ts';
import { formatShares, measureArea } from '../src/public/result/area.ts';
import { listAnswers } from '../src/public/result/choice.ts';
import { findAreaInfluence, rankCandidates } from '../src/public/result/ranking.ts';
import type { Choice, Committee, Decided } from '../src/public/result/shape.ts';
import { explainHiddenAreas } from '../src/public/result/words.ts';
import { listPublicSides } from '../src/public/turnout/quorum.ts';

/** The areas of the ten participants, in ascending order. */
const AREAS = [40, 50, 60, 70, 80, 90, 100, 110, 150, 250];
const TURNOUT = { people: 10, area: 1000 };

const sum = (areas: number[]): number => areas.reduce((all, area) => all + area, 0);
const votes = (people: number) => ({
  people,
  area_range: { least: sum(AREAS.slice(0, people)), most: sum(AREAS.slice(AREAS.length - people)) },
});
const approval = (people: number, carried: boolean) => ({
  carried,
  standing: { people: people > 5 ? 'above' : 'below' },
});

function proposal(favour: object, carried: boolean, majority = 'ordinary', tookPart: object = TURNOUT): Decided {
  return {
    type: 'matter',
    majority,
    options: [{ name: 'favour', both: favour }],
    readings: { by_rule: { took_part: tookPart, approval: { carried } } },
  } as unknown as Decided;
}

describe('an area bar', () => {
  it.each([
    { people: 8, carried: true, rule: 'ordinary', shown: 'reached 60–91%' },
    { people: 6, carried: true, rule: 'ordinary', shown: 'reached 50–78%' },
    { people: 6, carried: false, rule: 'ordinary', shown: 'missed 39–50%' },
    { people: 5, carried: false, rule: 'ordinary', shown: 'unknown 30–70%' },
    { people: 2, carried: false, rule: 'ordinary', shown: 'missed 9–40%' },
    { people: 8, carried: true, rule: 'special', shown: 'reached 75–91%' },
    { people: 8, carried: false, rule: 'special', shown: 'missed 60–75%' },
    { people: 7, carried: false, rule: 'special', shown: 'unknown 49–85%' },
  ])('shows $shown for $people owners if carried is $carried', ({ people, carried, rule, shown }) => {
    const { majority, share, exact } = measureArea(proposal(votes(people), carried, rule), 0);
    expect([`${majority} ${formatShares(share)}`, exact]).toEqual([shown, undefined]);
  });

  it('widens if blank ballots hide the area that took part', () => {
    // Eight owners count, with 600 to 910. Two of them have 90 to 400.
    const { share, majority } = measureArea(proposal(votes(2), false, 'ordinary', votes(8)), 0);
    expect([majority, formatShares(share)]).toEqual(['unknown', '9–67%']);
  });

  it('is exact in the full edition, where half is not a majority', () => {
    expect(measureArea(proposal({ people: 4, area: 500 }, false), 0)).toEqual({
      exact: { part: 500, whole: 1000 },
      share: { least: 0.5, most: 0.5 },
      mark: 0.5,
      majority: 'missed',
    });
  });
});

it('a choice says which majority an offer lacks only if that is known', () => {
  const counts = [6, 4, 0, 0];
  const item = {
    type: 'choice',
    majority: 'ordinary',
    options: counts.map((people) => ({ name: '', both: votes(people) })),
    readings: {
      by_rule: {
        took_part: TURNOUT,
        verdict: 'no_decision',
        run_off: [],
        approvals: [approval(6, false), approval(4, false)],
      },
    },
  } as unknown as Choice;

  expect(listAnswers(item).map(({ standing, area }) => [standing?.zh, area.majority])).toEqual([
    ['面积不够', 'missed'],
    ['未选中', 'unknown'],
    [undefined, 'missed'],
    [undefined, 'unknown'],
  ]);
});

describe('the public ranking', () => {
  const counts = { 甲: 7, 乙: 7, 丙: 9, 丁: 6, 戊: 3, 己: 3 };
  const rank = (elected: number[]) =>
    rankCandidates(
      {
        options: Object.entries(counts).map(([name, people]) => ({ name, both: votes(people) })),
        readings: {
          by_rule: {
            verdict: 'complete',
            elected,
            alternates: [],
            ties: [],
            approvals: Object.values(counts).map((people) => approval(people, people > 6)),
          },
        },
      } as unknown as Committee,
      [],
    );

  it('follows the certificate, and then the head counts', () => {
    expect(rank([2, 1]).map(({ rank, name, standing }) => `${rank} ${name} ${standing}`)).toEqual([
      '1 丙 elected',
      '2 乙 elected',
      '3 甲 outranked',
      '4 丁 littleArea',
      '5 戊 fewPeople',
      '5 己 fewPeople',
    ]);
  });

  it('mentions area only if the head counts do not explain the order', () => {
    const influences = [[2], [2, 1], [1, 2]].map((elected) => findAreaInfluence(rank(elected)));
    expect(influences).toEqual([undefined, 'equalByArea', 'rankedWithArea']);
  });
});

describe('a rounded turnout', () => {
  const describeArea = (area: number, hasQuorum: boolean): string => {
    const turnout = { took_part: { people: 7, area }, entitled: { people: 10, area: 100_001 } };
    const [, side] = listPublicSides(turnout, { area_is_rounded: true, quorum_reached: hasQuorum });
    return `${side?.name.zh} ${side?.share} ${side?.gap.zh}`;
  };

  it('is a lower bound', () => {
    expect(describeArea(65_000, false)).toBe('面积不少于 65% 最多还差 16.68 ㎡');
  });

  it('does not fall short once the quorum is reached', () => {
    expect(describeArea(65_000, true)).toBe('面积不少于 66.7% ✓ 够了');
    expect(describeArea(70_000, true)).toBe('面积不少于 70% ✓ 够了');
  });
});

it('owners are told who can see what in their kind of poll', () => {
  expect(describeSecrecy({}).zh).toMatch(/^不公布单张选票。.+个别住户的选择。$/);
  expect(describeSecrecy({ paper_only: true }).zh).toMatch(/^不公布单张选票。.+票上印有您的面积/);
  expect(describeSecrecy({ paper_only: true, ballot: 'signed' }).zh).toMatch(/^本次是记名投票.+公布的合计/);
  expect(explainHiddenAreas(true).zh).toMatch(/请街道核对。$/);
});
