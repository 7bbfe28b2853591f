/** Puts a disclosure into the words that the service and `yepiao verify` use. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Edition } from '../head-counts.ts';
import { equals, ZERO, type Weight } from '../outcome/weight.ts';
import type { ItemResult } from '../record/decide.ts';
import { findAnnulledBy, type Ruling } from '../record/rulings.ts';
import { at, nth } from '../said.ts';
import { describeAddendum } from './addendum-sentences.ts';
import type { Addendum } from './addendum.ts';
import {
  countIncidents,
  isBlocking,
  listDoubts,
  mayHaveLoweredTurnout,
  type Doubt,
  type Facts,
  type ShortPeriod,
} from './facts.ts';
import { summarizeIncident } from './incident-sentences.ts';
import { isUncountedEnvelope, type Incident } from './incident.ts';
import type { Margin } from './item.ts';
import { findHighestLevel, toLine, type Line, type Remark } from './levels.ts';
import { appendReason, formatCount, formatWeight, joinNames } from './phrases.ts';
import { nameReturned, type Returned } from './returned.ts';
import { findExcludedBoxes, sumAll, weighOmitted } from './sums.ts';
import { describeWarnings } from './warnings.ts';
import type { CurrentResult, Disclosure, ItemDisclosure } from './weigh.ts';

const CLEAN = bilingual(
  '计票时没有未计入或有争议的选票，各项期限没有缩短。',
  'At the count, no ballots were left out or disputed, and no period was shortened.',
);
const CLEAN_WITH_SPARE_ENVELOPES = bilingual(
  '交了票的业主都有一张票计入，各项期限没有缩短。',
  'Every owner who returned a ballot has a counted vote, and no period was shortened.',
);
const NOT_STATED = bilingual(
  '这份档案没有说明期限是否缩短、纸质选票有无争议，请查公告。',
  'This record does not state shortened periods or disputed paper ballots. Check the notices.',
);
const SUPERSEDED = bilingual(
  '这个结果后来被更正或撤销过，请重新下载选举档案。',
  'This result was later corrected or annulled. Download the record again.',
);
const MISCOUNT = bilingual(
  '有工作人员答复异议时说纸质选票数错了，此后没有重新计票。',
  'A staff member upheld an objection that paper ballots were miscounted. They have not been recounted since.',
);
const COURT = bilingual(
  '期限不足的，即使不影响结果，法院也可能应业主的请求撤销决定。',
  'If an owner asks, a court may annul a decision because of a shortened period, even if it did not affect the outcome.',
);

const ANSWERS = {
  annulled: bilingual('结果已撤销，不再有效。', 'the result was annulled and has no effect.'),
  nonVotersCould: bilingual(
    '没有投票的业主如果投了票，可能改变结果。',
    'the owners who did not vote could have changed the outcome.',
  ),
  nonVotersCouldNot: bilingual(
    '没有投票的业主即使都投票，也不会改变结果。',
    'the owners who did not vote could not have changed the outcome.',
  ),
  dependsOnInvalid: bilingual(
    '结果取决于空白票、无效票算不算参与，这里按本次的规则算。',
    "the result depends on whether blank and invalid ballots count as turnout. It follows the poll's rules.",
  ),
};

const nameDoubts = ({ noun, measure, plural, capitalized }: Returned): Record<Doubt, Bilingual> => ({
  voided: bilingual('选票被工作人员作废，没有重投', 'Ballots voided by staff and not cast again'),
  reverted: bilingual(
    '最后一张选票被工作人员作废，计入的是先前投的',
    'Ballots voided by staff, so that an earlier ballot counts',
  ),
  lost: bilingual('选票在恢复备份时丢失，没有重投', 'Ballots lost in a restore and not cast again'),
  replaced: bilingual(
    `业主否认交过${noun}，已换票重投`,
    `${capitalized} that the owners disowned and replaced with a new ballot`,
  ),
  challenged: bilingual('异议成立，涉及的选票仍然计入', 'Ballots that are counted despite an upheld objection'),
  excluded: bilingual(
    '异议成立，涉及的业主没有选票计入',
    'Owners named in an upheld objection who have no counted ballot',
  ),
  rejected: bilingual(`交回的${noun}不合要求，没有计入`, `${capitalized} rejected and not counted`),
  unreturned: bilingual('领了纸质选票，没有交回', 'Paper ballots handed out and not returned'),
  doubled: bilingual(
    `交回了不止一${measure}${noun}，只计入其中一${measure}（列为有争议）`,
    `Voters with several ${plural}, of which one is counted (treated as disputed)`,
  ),
  unrecorded: bilingual('工作人员漏登了发放，选票照常计入', 'Paper ballots counted without a recorded hand-out'),
});

const PERIOD_NAMES: Readonly<Record<ShortPeriod['period'], Bilingual>> = {
  roll: bilingual('名册公示期', 'The display of the roll'),
  candidates: bilingual('候选人公示期', 'The display of the candidates'),
  notice: bilingual('会议公告期', 'The notice period'),
  vote_window: bilingual('投票期', 'The voting period'),
  result_comment: bilingual('结果公示期', 'The objection period'),
};

const DAY = { millis: 86_400_000, name: bilingual('天', 'day') };
const HOUR = { millis: 3_600_000, name: bilingual('小时', 'hour') };
const MINUTE = { millis: 60_000, name: bilingual('分钟', 'minute') };
const SECOND = { millis: 1000, name: bilingual('秒', 'second') };

function nameItems(positions: readonly number[] = []): Bilingual {
  const numbers = positions.map(nth);
  return bilingual(`第 ${numbers.join('、')} 项`, `${numbers.length === 1 ? 'item' : 'items'} ${numbers.join(', ')}`);
}

function describeDoubt(doubt: Doubt, weight: Weight, returned: Returned, edition: Edition): Bilingual {
  const name = nameDoubts(returned)[doubt];
  const { zh, en } = formatWeight(weight, edition);
  return bilingual(`${name.zh}：${zh}。`, `${name.en}: ${en}.`);
}

/** Rounds a duration down to its largest unit. */
function formatDuration(length: number): Bilingual {
  const unit = [DAY, HOUR, MINUTE].find(({ millis }) => length >= millis) ?? SECOND;
  return formatCount(Math.floor(length / unit.millis), unit.name);
}

function describeIncident(incident: Incident, returned: Returned): Bilingual {
  const summary = summarizeIncident(incident, formatDuration(incident.count * MINUTE.millis), returned);
  return incident.reason === undefined ? summary : appendReason(summary, incident.reason);
}

function describePeriod({ period, requiredDays, isWorkingDays, actualMs, reason }: ShortPeriod): Bilingual {
  const name = PERIOD_NAMES[period];
  const required = formatCount(requiredDays, isWorkingDays ? bilingual('个工作日', 'working day') : DAY.name);
  const actual = formatDuration(actualMs);

  const summary = bilingual(
    `${name.zh}不足：应满 ${required.zh}，实际历时 ${actual.zh}。`,
    `${name.en} lasted ${actual.en} and ended before the required ${required.en} were up.`,
  );
  return appendReason(summary, reason);
}

/** Describes the facts for the trustees, who sign them before there is a result to weigh them against. */
export function describeFacts(facts: Facts): Bilingual[] {
  const returned = nameReturned(facts);
  return [
    ...listDoubts(facts).map(({ doubt, weight }) => describeDoubt(doubt, weight, returned, 'full')),
    ...facts.incidents.map((incident) => describeIncident(incident, returned)),
    ...facts.addenda.map((addendum) => describeAddendum(addendum, returned, 'full')),
    ...facts.periods.map(describePeriod),
    ...describeWarnings(facts),
  ];
}

function summarizeRuling({ remedy, by: names }: Ruling, rulings: readonly Ruling[]): Bilingual {
  const by = joinNames(names);
  const items = nameItems(findAnnulledBy(remedy.type === 'revoke' ? rulings[remedy.ruling]?.remedy : remedy));

  switch (remedy.type) {
    case 'recount':
      return bilingual(
        `经${by.zh}决定，纸质选票已重新计票，原来的结果由本结果取代。`,
        `${by.en} had the paper ballots recounted. This result replaces the earlier one.`,
      );
    case 'annul':
      return bilingual(`${by.zh}决定撤销${items.zh}的结果。`, `${by.en} annulled ${items.en}.`);
    case 'order':
      return bilingual(
        `${remedy.issuer}撤销了${items.zh}的结果（${remedy.number}），由${by.zh}登记确认。`,
        `${remedy.issuer} annulled ${items.en} in order ${remedy.number}, as recorded by ${by.en}.`,
      );
    case 'revoke':
      return bilingual(`${by.zh}收回了对${items.zh}的撤销。`, `${by.en} revoked the annulment of ${items.en}.`);
  }
}

function describeStands({ by: names, reason }: NonNullable<Facts['stands']>): Bilingual {
  const by = joinNames(names);
  return appendReason(bilingual(`${by.zh}决定维持结果。`, `${by.en} ruled that the result stands.`), reason);
}

function describeMargin(margin: Margin, { type, options }: ItemResult, edition: Edition): Bilingual {
  const tookPart = formatWeight(margin.tookPart, edition);
  const quorum = formatWeight(margin.quorum, edition);
  const votes = formatWeight(margin.votes, edition);
  const majority = formatWeight(margin.majority, edition);
  const option = type === 'matter' ? undefined : options[margin.option];
  const name = option ? bilingual(option.name, option.name) : bilingual('“同意”', 'The proposal');

  const summary = bilingual(
    `参与 ${tookPart.zh}（至少要 ${quorum.zh}）。${name.zh}得到 ${votes.zh}（至少要 ${majority.zh}）。`,
    `${tookPart.en} took part (needed: ${quorum.en}). ${name.en} has the votes of ${votes.en} (needed: ${majority.en}).`,
  );
  const rival = margin.rival === undefined ? undefined : options[margin.rival];
  if (!rival) return summary;

  const { zh, en } = formatWeight(rival.both, edition);
  return bilingual(
    `${summary.zh}下一名${rival.name}得到 ${zh}。`,
    `${summary.en} The next candidate, ${rival.name}, has those of ${en}.`,
  );
}

/** A forgotten hand-out is named separately, because nobody has disputed that ballot. */
function nameDoubtfulBallots(doubts: readonly Doubt[]): Bilingual {
  if (!doubts.includes('unrecorded')) return bilingual('未计入或有争议的选票', 'the uncounted or disputed ballots');

  const hasDispute = doubts.some((doubt) => isBlocking(doubt) || doubt === 'doubled');
  return hasDispute
    ? bilingual(
        '未计入、有争议或漏登发放的选票',
        'the ballots that are uncounted, are disputed or lack a recorded hand-out',
      )
    : bilingual('未计入或漏登发放的选票', 'the ballots that are uncounted or lack a recorded hand-out');
}

const nameOmission = (hasDoubts: boolean): Bilingual =>
  hasDoubts
    ? bilingual('名册的遗漏和存疑的选票', 'the omitted owners and the doubtful ballots')
    : bilingual('名册的遗漏', 'the omitted owners');

function describeItem(
  item: ItemDisclosure,
  result: ItemResult,
  facts: Facts,
  { entitled, tookPart }: CurrentResult['participation'],
  edition: Edition,
): Line[] {
  if (item.isAnnulled) return [toLine('annulled', ANSWERS.annulled)];

  const { counted, uncounted } = sumAll(facts, entitled);
  const hasDoubts = !equals(counted, ZERO) || !equals(uncounted, ZERO);
  const hasOmission = !equals(weighOmitted(facts).all, ZERO);
  const doubts = listDoubts(facts).map(({ doubt }) => doubt);
  const { zh, en } = hasOmission ? nameOmission(hasDoubts) : nameDoubtfulBallots(doubts);

  const lines: Line[] = [];
  // Totals that may be miscounted cannot show that an outcome is safe.
  if (item.couldChange) {
    lines.push(toLine('could_change', bilingual(`${zh}可能改变结果。`, `${en} could change the outcome.`)));
  } else if (!facts.miscount && (hasDoubts || hasOmission)) {
    lines.push(toLine('explanation', bilingual(`${zh}不会改变结果。`, `${en} could not change the outcome.`)));
  }

  if (item.nonVotersCouldChange) {
    lines.push(toLine('could_change', ANSWERS.nonVotersCould));
  } else if (!facts.miscount && !equals(tookPart, entitled) && mayHaveLoweredTurnout(facts)) {
    lines.push(toLine('explanation', ANSWERS.nonVotersCouldNot));
  }

  if (item.dependsOnInvalid) lines.push(toLine('depends_on_invalid', ANSWERS.dependsOnInvalid));
  if (lines.length > 0) lines.push(toLine('explanation', describeMargin(item.margin, result, edition)));
  return lines;
}

/** If two lines report one slip, the less precise one only explains the other. */
function refine(remark: Remark, facts: Facts): Remark {
  if (remark === 'staff_invited' && facts.addenda.some(({ kind }) => kind === 'linked_accounts')) return 'explanation';
  if (remark !== 'rejected' || countIncidents(facts, 'box_sealed_late') === 0) return remark;

  const boxes = findExcludedBoxes(facts);
  return boxes && equals(boxes.uncounted, facts.doubts.rejected ?? ZERO) ? 'explanation' : remark;
}

function mayTakeSeat(item: ItemResult | undefined, candidate: number): boolean {
  if (item?.type !== 'committee') return false;

  const { elected, ties } = item.readings.byRule;
  return elected.includes(candidate) || ties.some((tie) => tie.seats > 0 && tie.candidates.includes(candidate));
}

function classifyAddendum(addendum: Addendum, { items }: CurrentResult): Remark {
  if (addendum.kind === 'linked_accounts' && addendum.count === 0) return 'linked_without_ballots';
  if (addendum.kind === 'objections_upheld' && addendum.weight.people === 0n) return 'upheld_without_ballots';
  if (addendum.kind === 'staff_namesake' && mayTakeSeat(items[addendum.item], addendum.candidate))
    return 'namesake_won';
  return addendum.kind;
}

export function describeDisclosure(
  { isStated, edition, facts, items }: Omit<Disclosure, 'lines'>,
  result: CurrentResult,
): Line[] {
  const { rulings, participation } = result;
  const couldChange = items.some((item) => item.couldChange);
  const lines: Line[] = [];
  const addLine = (remark: Remark, text: Bilingual): void => {
    lines.push(toLine(refine(remark, facts), text, couldChange));
  };

  if (facts.corrections > rulings.length) addLine('superseded', SUPERSEDED);
  for (const ruling of rulings) addLine('ruling', appendReason(summarizeRuling(ruling, rulings), ruling.reason));
  if (facts.miscount) addLine('miscount', MISCOUNT);

  const returned = nameReturned(facts);
  for (const { doubt, weight } of listDoubts(facts)) addLine(doubt, describeDoubt(doubt, weight, returned, edition));
  for (const incident of facts.incidents) addLine(incident.kind, describeIncident(incident, returned));
  for (const addendum of facts.addenda)
    addLine(classifyAddendum(addendum, result), describeAddendum(addendum, returned, edition));
  for (const period of facts.periods) addLine('short_period', describePeriod(period));
  if (facts.periods.length > 0) addLine('explanation', COURT);

  for (const [position, item] of items.entries()) {
    const number = nth(position);
    for (const line of describeItem(item, result.items[position] as ItemResult, facts, participation, edition)) {
      lines.push({ ...line, ...at(`第 ${number} 项`, `Item ${number}`, line), item: position });
    }
  }
  if (facts.stands) addLine('ruling', describeStands(facts.stands));
  lines.push(...describeWarnings(facts));

  if (!isStated) {
    addLine('not_stated', NOT_STATED);
  } else if (findHighestLevel(lines) === 'fact') {
    lines.unshift(toLine('clean', facts.incidents.some(isUncountedEnvelope) ? CLEAN_WITH_SPARE_ENVELOPES : CLEAN));
  }
  return lines;
}
