/** Tests the one-sentence summary of a result. */
import { describe, expect, it } from 'vitest';
import { itemInForce } from '../src/audit/outcome/standing.ts';
import type { Schema } from '../src/base/query.ts';
import { drawn } from '../src/public/candidates/draw.ts';
import { listCurrentItems } from '../src/public/result/current.ts';
import { lotHolds } from '../src/public/result/lot.ts';
import { rankCandidates } from '../src/public/result/ranking.ts';
import type { Committee, Decided, Result } from '../src/public/result/shape.ts';
import { AS_COUNTED, outcomeOf, tagOf, verdictOf, type Outcome } from '../src/public/result/verdict.ts';

const matter = (verdict: string): Outcome => ({ type: 'matter', verdict });
const choice = (verdict: string, chosen?: string): Outcome => ({ type: 'choice', verdict, chosen });
const election = (verdict: string, elected: number): Outcome => ({ type: 'committee', verdict, seats: 7, elected });

describe('the verdict', () => {
  it.each<[Outcome[], string, string, string]>([
    [
      [election('complete', 7), matter('carried'), matter('carried'), matter('no_decision')],
      'good',
      '表决有效：7 人当选，2 项通过',
      '1 项未形成决定：同意的不够，不能实施。',
    ],
    [
      [election('too_few_took_part', 0), matter('too_few_took_part')],
      'warn',
      '参与不足，没有形成有效决定',
      '这次没有达到',
    ],
    [
      [election('too_few_elected', 0), matter('carried')],
      'warn',
      '表决有效：业主委员会未能产生，1 项通过',
      '不足最低人数',
    ],
    [[election('tied', 6)], 'warn', '表决有效：6 人当选', '有 1 席得票相同'],
    [[election('tied', 0)], 'warn', '表决有效：候选人得票相同', '有 7 席得票相同'],
    [[election('seats_empty', 5)], 'good', '表决有效：5 人当选', '有 2 席空缺'],
    [[choice('carried', 'Lüyuan'), matter('carried')], 'good', '表决有效：选中Lüyuan，1 项通过', '都达到三分之二'],
    [[choice('no_decision')], 'warn', '表决有效：没有方案被选中', '1 项未形成决定'],
    [[choice('rejected')], 'warn', '表决有效：方案都被否决', '都达到三分之二'],
    [[choice('too_few_took_part')], 'warn', '参与不足，没有形成有效决定', '这次没有达到'],
    [[matter('rejected')], 'warn', '表决有效：没有事项通过', '1 项未通过'],
    [[matter('carried'), matter('too_few_took_part')], 'warn', '部分事项表决有效：1 项通过', '1 项参与不足三分之二'],
  ])('summarises %j', (outcomes, tone, headline, detail) => {
    const verdict = verdictOf(outcomes);
    expect([verdict.tone, verdict.headline.zh]).toEqual([tone, headline]);
    expect(verdict.detail.zh).toContain(detail);
    expect(verdict.headline.en + verdict.detail.en).not.toMatch(/\p{Script=Han}/u);
  });

  it('does not call an uncertain result valid', () => {
    expect(verdictOf([matter('carried')], AS_COUNTED).headline.zh).toBe('计票结果：1 项通过');
  });

  it('names no winner of an annulled item', () => {
    const annulled = [election('annulled', 7), choice('annulled', 'Lüyuan')];

    expect(annulled.map((outcome) => tagOf(outcome).word.zh)).toEqual(['已撤销', '已撤销']);
    expect(verdictOf(annulled).headline.zh).toBe('表决结果已撤销');
    expect(verdictOf([...annulled, matter('carried')]).headline.zh).toBe('计票结果：1 项通过，另有 2 项已撤销');
  });

  const decided = (verdict: string): Decided =>
    ({
      type: 'committee',
      seats: 2,
      elected: [{ name: '甲', position: 0 }],
      readings: { by_rule: { verdict } },
    }) as unknown as Decided;

  it('counts a seat that was decided by lot', () => {
    const lot = { settled: [{ seats: ['乙'], alternates: [], nothing: ['丙'] }] };
    expect(tagOf(outcomeOf(decided('tied'))).word.zh).toBe('得票相同');
    expect(outcomeOf(decided('tied'), lot)).toMatchObject({ verdict: 'complete', elected: 2 });
  });

  it('takes the winners of a draw from the draw alone', () => {
    const items = [{ status: 'complete', winners: [{ name: '甲' }, { name: '丙' }] }];
    const result = { items, certified: { items: [decided('tied')] } } as unknown as Result;
    const lot = { settled: [{ seats: ['乙'], alternates: [], nothing: ['丙'] }] };

    expect(listCurrentItems(result, lot)[0]?.elected).toEqual(['甲', '乙']);
  });

  it('fills no seats if no committee was formed', () => {
    expect(outcomeOf(decided('too_few_elected'))).toMatchObject({ elected: 0 });
  });
});

describe('the ranking', () => {
  const votes = { 甲: [2, 900], 乙: [6, 600], 丙: [8, 800], 丁: [6, 600], 戊: [9, 900] } as const;
  const standing = (people: number) => ({ standing: { people: people > 5 ? 'above' : 'below', area: 'above' } });
  const item = {
    options: Object.entries(votes).map(([name, [people, area]]) => ({ name, both: { people, area } })),
    readings: {
      by_rule: {
        verdict: 'tied',
        elected: [2],
        alternates: [],
        ties: [{ candidates: [1, 3], seats: 1, alternates: 0 }],
        approvals: Object.values(votes).map(([people]) => standing(people)),
      },
    },
  } as unknown as Committee;
  const ranks = (lot?: Parameters<typeof rankCandidates>[2]): string[] =>
    rankCandidates(item, [4], lot).map(({ rank, name, standing }) => `${rank ?? '-'} ${name} ${standing}`);

  it('ranks tied candidates equally, and leaves disqualified ones unranked', () => {
    expect(ranks()).toEqual(['1 丙 elected', '2 乙 tied', '2 丁 tied', '4 甲 fewPeople', '- 戊 struck']);
  });

  it('marks nobody as elected if no committee was formed', () => {
    const failed = {
      ...item,
      readings: { by_rule: { ...item.readings.by_rule, verdict: 'too_few_elected' } },
    } as Committee;
    expect(rankCandidates(failed, [])[0]).toMatchObject({ name: '丙', standing: 'unseated' });
  });

  it('keeps a tie for a seat open when only the alternates have drawn lots', () => {
    const ties = [...item.readings.by_rule.ties, { candidates: [0, 4], seats: 0, alternates: 1 }];
    const election = { ...item, readings: { by_rule: { ...item.readings.by_rule, ties } } } as Committee;
    const entrants = ['甲', '戊'];
    const order = drawn('7', entrants);
    const settled = [{ seats: [], alternates: order.slice(0, 1), nothing: order.slice(1) }];
    const lot = { seed: '7', entrants, order, settled } as unknown as Schema<'TieLot'>;
    const listStandings = (draw?: Schema<'TieLot'>): string[] =>
      rankCandidates(election, [], draw)
        .map(({ standing }) => standing)
        .sort();

    expect(lotHolds(lot, election)).toBe(true);
    expect(listStandings()).toEqual(['elected', 'tied', 'tied', 'tiedAlternate', 'tiedAlternate']);
    expect(listStandings(lot)).toEqual(['alternate', 'elected', 'notElected', 'tied', 'tied']);
  });

  it('orders tied candidates by the drawing of lots', () => {
    const lot = { order: ['丁', '乙'], settled: [{ seats: ['丁'], alternates: [], nothing: ['乙'] }] };
    expect(ranks(lot).slice(1, 3)).toEqual(['2 丁 drawn', '2 乙 notElected']);
  });
});

it('lists nobody as elected in an annulled election', () => {
  const reading = { verdict: 'complete', elected: [0], alternates: [1] };
  const item = {
    type: 'committee',
    elected: [{ position: 0, name: '甲' }],
    alternates: [{ position: 1, name: '乙' }],
    readings: { by_rule: reading, otherwise: reading },
    sentences: [{ zh: '甲当选。', en: '甲 is elected.' }],
  };
  const nobody = { elected: [], alternates: [] };

  expect(itemInForce(item, false)).toEqual(item);
  expect(itemInForce(item, true)).toMatchObject({
    ...nobody,
    readings: { by_rule: nobody, otherwise: nobody },
    sentences: [],
  });
});
