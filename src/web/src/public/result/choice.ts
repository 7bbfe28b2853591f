/** Describes the result of a choice between offers: the majority required, each answer's outcome and the next step. */
import { said, type Said } from '../../audit/said.ts';
import { area, count } from '../../base/figures.ts';
import { overHalf, threeQuarters } from './majority.ts';
import type { Choice } from './shape.ts';
import { meaningOf, outcomeOf, tagOf } from './verdict.ts';
import { answerName, areaNeeded, peopleNeeded, W } from './words.ts';

const T = {
  chosen: said('选中', 'chosen'),
  goesOn: said('进入第二轮', 'in the run-off'),
  fewPeople: said('人数不够', 'too few people'),
  littleArea: said('面积不够', 'too little area'),
  notChosen: said('未选中', 'not chosen'),
  half: said('人数和面积都要过半（竖线）', 'both bars have to pass the mark'),
  threeQuarters: said('人数和面积都要达到四分之三（竖线）', 'both bars have to reach the mark at three quarters'),
};

export function findRequiredVotes({ majority, readings }: Choice): { rule: Said; people: Said; area: Said } {
  const whole = readings.by_rule.took_part;
  if (majority !== 'special')
    return {
      rule: T.half,
      people: peopleNeeded(overHalf(whole.people)),
      area: areaNeeded(overHalf(whole.area) - 1),
    };

  const people = count(threeQuarters(whole.people));
  const least = area(threeQuarters(whole.area));
  return {
    rule: T.threeQuarters,
    people: said(`人数（至少 ${people} 人）`, `People (at least ${people})`),
    area: said(`面积（至少 ${least.zh}）`, `Area (at least ${least.en})`),
  };
}

export interface AnswerRow {
  readonly name: Said;
  readonly votes: Choice['options'][number]['both'];
  /** The required share of the vote. Unset for abstentions. */
  readonly mark: number | undefined;
  readonly isChosen: boolean;
  readonly goesOn: boolean;
  /** The outcome label. Set only for offers. */
  readonly standing: Said | undefined;
}

function getOfferStatus({ majority, readings: { by_rule: reading } }: Choice, position: number): Said | undefined {
  const approval = reading.approvals[position];
  if (!approval || reading.verdict === 'too_few_took_part') return undefined;
  if (reading.winner === position) return T.chosen;
  if (reading.run_off.includes(position)) return T.goesOn;

  const hasMajority = (side: 'people' | 'area'): boolean =>
    majority === 'special' ? approval.standing[side] !== 'below' : approval.standing[side] === 'above';
  if (hasMajority('people') === hasMajority('area')) return T.notChosen;
  return hasMajority('people') ? T.littleArea : T.fewPeople;
}

/** Lists the offers, followed by "none of these" and "abstain". */
export function listAnswers(item: Choice): AnswerRow[] {
  const { approvals, winner, run_off: runOff } = item.readings.by_rule;
  // Rejecting all offers needs only a simple majority, even if accepting one needs three quarters.
  const marks = [...approvals.map(() => (item.majority === 'special' ? 3 / 4 : 1 / 2)), 1 / 2];
  return item.options.map(({ name, both }, position) => ({
    name: position < approvals.length ? said(name, name) : answerName(name),
    votes: both,
    mark: marks[position],
    isChosen: winner === position,
    goesOn: runOff.includes(position),
    standing: getOfferStatus(item, position),
  }));
}

export function describeChoice(item: Choice): Said {
  if (item.winner)
    return said(
      `“${item.winner.name}”得到的同意，人数和面积都够了。`,
      `“${item.winner.name}” has a majority by both headcount and area.`,
    );

  const meaning = meaningOf(outcomeOf(item)) ?? said('', '');
  if (item.readings.by_rule.verdict !== 'no_decision') return meaning;

  const nextStep =
    item.run_off.length > 0
      ? said('可以在领先的方案中进行第二轮表决。', 'There can be a run-off among the leading offers.')
      : said('没有第三轮；要再表决，须重新发起。', 'There is no third round; a new poll is needed.');
  return said(meaning.zh + nextStep.zh, `${meaning.en} ${nextStep.en}`);
}

/** Describes the outcome under the alternative rule for blank and invalid ballots. */
export function describeOtherReading({ readings: { by_rule: byRule, otherwise }, options }: Choice): Said {
  const isSame = otherwise.verdict === byRule.verdict && otherwise.winner === byRule.winner;
  const chosen = otherwise.winner === undefined ? undefined : options[otherwise.winner]?.name;
  const { word } = tagOf({ type: 'choice', verdict: otherwise.verdict, chosen });
  const end = isSame
    ? W.same
    : said(`${W.differs.zh}（${word.zh}），以上面的结果为准`, `${W.differs.en} (${word.en}); the result above applies`);
  return said(W.compared.zh + end.zh, W.compared.en + end.en);
}
