/** Puts a disclosure into the words that the service and `yepiao verify` use. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { figures } from '../outcome/sentence.ts';
import { equals, type Weight } from '../outcome/weight.ts';
import type { ItemResult } from '../record/decide.ts';
import { findAnnulledBy, type Ruling } from '../record/rulings.ts';
import { at, nth } from '../said.ts';
import { isBlocking, listDoubts, mayHaveLoweredTurnout, type Doubt, type Facts, type ShortPeriod } from './facts.ts';
import { summarizeIncident } from './incident-sentences.ts';
import { isRoutine, isWarning, type Incident } from './incident.ts';
import type { Margin } from './item.ts';
import type { CurrentResult, Disclosure, ItemDisclosure } from './weigh.ts';

/** One paragraph of a disclosure. It can contain names and reasons that people typed. */
export interface Line extends Bilingual {
  /** The position of the item, unless the line concerns the whole poll. */
  readonly item?: number;
  /** Whether the line could change what a reader concludes from the result. */
  readonly warning: boolean;
}

const note = (text: Bilingual): Line => ({ ...text, warning: false });
const warn = (text: Bilingual): Line => ({ ...text, warning: true });

const CLEAN = bilingual(
  '计票时没有未计入或有争议的选票，各项期限没有缩短。',
  'At the count, no ballots were left out or disputed, and no period was shortened.',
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

const DOUBT_NAMES: Readonly<Record<Doubt, Bilingual>> = {
  voided: bilingual('选票被工作人员作废，没有重投', 'Ballots voided by staff and not cast again'),
  reverted: bilingual(
    '最后一张选票被工作人员作废，计入的是先前投的',
    'Ballots voided by staff, so that an earlier ballot counts',
  ),
  lost: bilingual('选票在恢复备份时丢失，没有重投', 'Ballots lost in a restore and not cast again'),
  replaced: bilingual(
    '业主否认交过信封，已换票重投',
    'Envelopes that the owners disowned and replaced with a new ballot',
  ),
  challenged: bilingual('异议成立，涉及的选票仍然计入', 'Ballots that are counted despite an upheld objection'),
  excluded: bilingual(
    '异议成立，涉及的业主没有选票计入',
    'Owners named in an upheld objection who have no counted ballot',
  ),
  rejected: bilingual('交回的信封不合要求，没有计入', 'Envelopes rejected and not counted'),
  unreturned: bilingual('领了纸质选票，没有交回', 'Paper ballots handed out and not returned'),
  doubled: bilingual(
    '交回了不止一个信封，只计入其中一个（列为有争议）',
    'Voters with several envelopes, of which one is counted (treated as disputed)',
  ),
  unrecorded: bilingual('工作人员漏登了发放，选票照常计入', 'Paper ballots counted without a recorded hand-out'),
};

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

const formatCount = (count: number, { zh, en }: Bilingual): Bilingual =>
  bilingual(`${count} ${zh}`, `${count} ${en}${count === 1 ? '' : 's'}`);
const joinNames = (names: readonly string[]): Bilingual => bilingual(names.join('、'), names.join(' and '));

function nameItems(positions: readonly number[] = []): Bilingual {
  const numbers = positions.map(nth);
  return bilingual(`第 ${numbers.join('、')} 项`, `${numbers.length === 1 ? 'item' : 'items'} ${numbers.join(', ')}`);
}

/** Quotes a reason on the same line, so that it cannot pass for one of our own sentences. */
function appendReason({ zh, en }: Bilingual, reason: string): Bilingual {
  const quoted = reason.replace(/\n/g, ' ');
  return bilingual(`${zh}理由：“${quoted}”`, `${en} Reason: “${quoted}”`);
}

function describeDoubt(doubt: Doubt, weight: Weight): Bilingual {
  const name = DOUBT_NAMES[doubt];
  const { zh, en } = figures(weight);
  return bilingual(`${name.zh}：${zh}。`, `${name.en}: ${en}.`);
}

/** Rounds a duration down to its largest unit. */
function formatDuration(length: number): Bilingual {
  const unit = [DAY, HOUR, MINUTE].find(({ millis }) => length >= millis) ?? SECOND;
  return formatCount(Math.floor(length / unit.millis), unit.name);
}

function describeIncident(incident: Incident): Bilingual {
  const summary = summarizeIncident(incident, formatDuration(incident.count * MINUTE.millis));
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
export const describeFacts = (facts: Facts): Bilingual[] => [
  ...listDoubts(facts).map(({ doubt, weight }) => describeDoubt(doubt, weight)),
  ...facts.incidents.map(describeIncident),
  ...facts.periods.map(describePeriod),
];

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

function describeMargin(margin: Margin, { type, options }: ItemResult): Bilingual {
  const tookPart = figures(margin.tookPart);
  const quorum = figures(margin.quorum);
  const votes = figures(margin.votes);
  const majority = figures(margin.majority);
  const option = type === 'matter' ? undefined : options[margin.option];
  const name = option ? bilingual(option.name, option.name) : bilingual('“同意”', 'The proposal');

  const summary = bilingual(
    `参与 ${tookPart.zh}（至少要 ${quorum.zh}）。${name.zh}得到 ${votes.zh}（至少要 ${majority.zh}）。`,
    `${tookPart.en} took part (needed: ${quorum.en}). ${name.en} has the votes of ${votes.en} (needed: ${majority.en}).`,
  );
  const rival = margin.rival === undefined ? undefined : options[margin.rival];
  if (!rival) return summary;

  const { zh, en } = figures(rival.both);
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

function describeItem(item: ItemDisclosure, result: ItemResult, facts: Facts, hasNonVoters: boolean): Line[] {
  if (item.isAnnulled) return [warn(ANSWERS.annulled)];

  const doubts = listDoubts(facts).map(({ doubt }) => doubt);
  const ballots = nameDoubtfulBallots(doubts);
  const lines: Line[] = [];
  // Totals that may be miscounted cannot show that an outcome is safe.
  if (item.couldChange) {
    lines.push(warn(bilingual(`${ballots.zh}可能改变结果。`, `${ballots.en} could change the outcome.`)));
  } else if (!facts.miscount && doubts.some((doubt) => doubt !== 'replaced')) {
    lines.push(note(bilingual(`${ballots.zh}不会改变结果。`, `${ballots.en} could not change the outcome.`)));
  }

  if (item.nonVotersCouldChange) lines.push(warn(ANSWERS.nonVotersCould));
  else if (!facts.miscount && hasNonVoters && mayHaveLoweredTurnout(facts)) lines.push(note(ANSWERS.nonVotersCouldNot));

  if (item.dependsOnInvalid) lines.push(warn(ANSWERS.dependsOnInvalid));
  if (lines.length > 0) lines.push(note(describeMargin(item.margin, result)));
  return lines;
}

export function describeDisclosure(
  { isStated, facts, items }: Omit<Disclosure, 'lines'>,
  result: CurrentResult,
): Line[] {
  const { rulings, participation } = result;
  const lines: Line[] = [];

  if (facts.corrections > rulings.length) lines.push(warn(SUPERSEDED));
  for (const ruling of rulings) lines.push(warn(appendReason(summarizeRuling(ruling, rulings), ruling.reason)));
  if (facts.miscount) lines.push(warn(MISCOUNT));

  const couldChange = items.some((item) => item.couldChange);
  for (const { doubt, weight } of listDoubts(facts)) {
    lines.push({ ...describeDoubt(doubt, weight), warning: couldChange || isBlocking(doubt) });
  }

  for (const incident of facts.incidents.filter((one) => !isRoutine(one))) {
    lines.push({ ...describeIncident(incident), warning: isWarning(incident) });
  }

  for (const period of facts.periods) lines.push(warn(describePeriod(period)));
  if (facts.periods.length > 0) lines.push(note(COURT));

  const hasNonVoters = !equals(participation.tookPart, participation.entitled);
  for (const [position, item] of items.entries()) {
    const number = nth(position);
    for (const line of describeItem(item, result.items[position] as ItemResult, facts, hasNonVoters)) {
      lines.push({ ...line, ...at(`第 ${number} 项`, `Item ${number}`, line), item: position });
    }
  }

  if (facts.stands) lines.push(warn(describeStands(facts.stands)));
  if (!isStated) lines.push(note(NOT_STATED));
  if (lines.length === 0) lines.push(note(CLEAN));

  return [...lines, ...facts.incidents.filter(isRoutine).map(describeIncident).map(note)];
}
