/** Describes the result of a choice between offers: the majority required, each answer's outcome and the next step. */
import { area, count } from '../../base/figures.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { measureArea, type AreaVote } from './area.ts';
import { overHalf, threeQuarters } from './majority.ts';
import type { Choice } from './shape.ts';
import { meaningOf, outcomeOf, tagOf } from './verdict.ts';
import { answerName, areaNeeded, peopleNeeded, W as RESULT_TEXTS } from './words.ts';

const TEXTS = {
  chosen: bilingual('选中', 'chosen'),
  goesOn: bilingual('进入第二轮', 'in the run-off'),
  fewPeople: bilingual('人数不够', 'too few people'),
  littleArea: bilingual('面积不够', 'too little area'),
  notChosen: bilingual('未选中', 'not chosen'),
  half: bilingual('人数和面积都要过半（竖线）', 'both bars have to pass the mark'),
  threeQuarters: bilingual('人数和面积都要达到四分之三（竖线）', 'both bars have to reach the mark at three quarters'),
};

export function findRequiredVotes({ majority, readings }: Choice): Record<'rule' | 'people' | 'area', Bilingual> {
  const whole = readings.by_rule.took_part;
  if (majority !== 'special')
    return { rule: TEXTS.half, people: peopleNeeded(overHalf(whole.people)), area: areaNeeded(whole.area) };

  const people = count(threeQuarters(whole.people));
  const least = whole.area === undefined ? bilingual('3/4', '3/4') : area(threeQuarters(whole.area));
  return {
    rule: TEXTS.threeQuarters,
    people: bilingual(`人数（至少 ${people} 人）`, `People (at least ${people})`),
    area: bilingual(`面积（至少 ${least.zh}）`, `Area (at least ${least.en})`),
  };
}

export interface AnswerRow {
  readonly name: Bilingual;
  readonly votes: Choice['options'][number]['both'];
  readonly area: AreaVote;
  readonly isChosen: boolean;
  readonly goesOn: boolean;
  /** The outcome label. Set only for offers. */
  readonly standing: Bilingual | undefined;
}

function getOfferStatus(item: Choice, position: number, byArea: AreaVote): Bilingual | undefined {
  const reading = item.readings.by_rule;
  const approval = reading.approvals[position];
  if (!approval || reading.verdict === 'too_few_took_part') return undefined;
  if (reading.winner === position) return TEXTS.chosen;
  if (reading.run_off.includes(position)) return TEXTS.goesOn;

  const { people } = approval.standing;
  const hasPeople = item.majority === 'special' ? people !== 'below' : people === 'above';
  if (hasPeople === (byArea.majority === 'reached')) return TEXTS.notChosen;
  return hasPeople ? TEXTS.littleArea : TEXTS.fewPeople;
}

/** Lists the offers, followed by "none of these" and "abstain". */
export function listAnswers(item: Choice): AnswerRow[] {
  const { approvals, winner, run_off: runOff } = item.readings.by_rule;
  return item.options.map(({ name, both }, position) => {
    const byArea = measureArea(item, position);
    return {
      name: position < approvals.length ? bilingual(name, name) : answerName(name),
      votes: both,
      area: byArea,
      isChosen: winner === position,
      goesOn: runOff.includes(position),
      standing: getOfferStatus(item, position, byArea),
    };
  });
}

export function describeChoice(item: Choice): Bilingual {
  if (item.winner)
    return bilingual(
      `“${item.winner.name}”得到的同意，人数和面积都够了。`,
      `“${item.winner.name}” has a majority by both headcount and area.`,
    );

  const meaning = meaningOf(outcomeOf(item)) ?? bilingual('', '');
  if (item.readings.by_rule.verdict !== 'no_decision') return meaning;

  const nextStep =
    item.run_off.length > 0
      ? bilingual('可以在领先的方案中进行第二轮表决。', 'There can be a run-off among the leading offers.')
      : bilingual('没有第三轮；要再表决，须重新发起。', 'There is no third round; a new poll is needed.');
  return bilingual(meaning.zh + nextStep.zh, `${meaning.en} ${nextStep.en}`);
}

/** Describes the outcome under the alternative rule for blank and invalid ballots. */
export function describeOtherReading({ readings: { by_rule: byRule, otherwise }, options }: Choice): Bilingual {
  const isSame = otherwise.verdict === byRule.verdict && otherwise.winner === byRule.winner;
  const chosen = otherwise.winner === undefined ? undefined : options[otherwise.winner]?.name;
  const { word } = tagOf({ type: 'choice', verdict: otherwise.verdict, chosen });
  const end = isSame
    ? RESULT_TEXTS.same
    : bilingual(
        `${RESULT_TEXTS.differs.zh}（${word.zh}），以上面的结果为准`,
        `${RESULT_TEXTS.differs.en} (${word.en}); the result above applies`,
      );
  return bilingual(RESULT_TEXTS.compared.zh + end.zh, RESULT_TEXTS.compared.en + end.en);
}
