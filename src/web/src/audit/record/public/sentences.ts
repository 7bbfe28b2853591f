/** Puts a public certificate into words, from its own fields alone. The sentences are signed, so they must not change. */
import { bilingual, type Bilingual } from '../../../i18n/text.ts';
import { totalOf } from '../../outcome/area-bounds.ts';
import type { ChoiceReading } from '../../outcome/choice.ts';
import type { CommitteeReading, Ranking } from '../../outcome/committee.ts';
import type { Approval, Majority } from '../../outcome/law.ts';
import type { MatterReading } from '../../outcome/matter.ts';
import {
  choiceSentence,
  committeeSentence,
  describePeople,
  describeStrike,
  figures,
  nobody,
  participationSentence,
  placeOf,
} from '../../outcome/sentence.ts';
import type { BlankRule, Readings } from '../../outcome/turnout.ts';
import { ZERO, type Weight } from '../../outcome/weight.ts';
import { sentencesOf, type ChoiceResult, type CommitteeResult, type ItemResult, type MatterResult } from '../decide.ts';
import type { PollFigures } from './claims.ts';
import { isCertain, judgeMajority, spanOf } from './ranges.ts';

type Reading = MatterReading | ChoiceReading | CommitteeReading;

const QUORUM = {
  reached: bilingual(
    '人数和面积都达到三分之二，表决有效',
    'at least two thirds of both owners and area: the vote is valid',
  ),
  fewPeople: bilingual(
    '人数未达到三分之二，未达参与比例，未形成有效决定',
    'less than two thirds of the owners: too few for an effective decision',
  ),
  littleArea: bilingual(
    '人数达到三分之二，面积未达到三分之二，未达参与比例，未形成有效决定',
    'two thirds of the owners but not of the area: too few for an effective decision',
  ),
};

const MAJORITIES: Readonly<Record<Majority, Bilingual>> = {
  ordinary: bilingual('过半数', 'a majority'),
  special: bilingual('达到四分之三', 'three quarters'),
};

const NOT_CARRIED = bilingual('未通过', 'not carried');
const VERDICTS: Readonly<Record<MatterReading['verdict'], Bilingual>> = {
  too_few_took_part: bilingual('未达参与比例，未形成有效决定', 'too few took part, no effective decision'),
  carried: bilingual('通过', 'carried'),
  rejected: NOT_CARRIED,
  no_decision: NOT_CARRIED,
};

const RANKINGS: Readonly<Record<Ranking, Bilingual>> = {
  people_then_area: bilingual('得票人数相同的，按面积排名。', 'Candidates with equal votes are ranked by area.'),
  area_then_people: bilingual('候选人按得票的面积排名。', 'Candidates are ranked by the area of their votes.'),
  sum_of_ratios: bilingual(
    '候选人按得票的人数比例与面积比例之和排名。',
    'Candidates are ranked by the sum of their shares of owners and area.',
  ),
};

function describeTurnout({ bounds, entitled }: PollFigures, { tookPart, participation, verdict }: Reading): Bilingual {
  const everybody = totalOf(bounds);
  if (tookPart.people === everybody.people) return participationSentence(everybody, entitled);
  if (tookPart.people === 0n) return participationSentence(ZERO, entitled);

  const missed = participation.people === 'below' ? QUORUM.fewPeople : QUORUM.littleArea;
  const quorum = verdict === 'too_few_took_part' ? missed : QUORUM.reached;
  const people = describePeople(tookPart.people);
  const all = figures(entitled);
  return bilingual(
    `参加表决的业主 ${people.zh}（全体 ${all.zh}），${quorum.zh}（民法典第二百七十八条）。`,
    `${people.en} took part of ${all.en}, ${quorum.en} (Civil Code, article 278).`,
  );
}

/** Says how votes compare with the majority. The smallest possible area is given only if it proves the majority. */
function describeVotes(
  { bounds }: PollFigures,
  majority: Majority,
  votes: Weight,
  { standing, carried }: Approval,
  { tookPart }: Reading,
): { votes: Bilingual; standing: Bilingual } {
  const { zh, en } = MAJORITIES[majority];
  const people = describePeople(votes.people);

  if (!carried) {
    const hasHeads = majority === 'ordinary' ? standing.people === 'above' : standing.people !== 'below';
    return {
      votes: people,
      standing: hasHeads
        ? bilingual(`人数${zh}，面积未${zh}`, `${en} of owners but not of area`)
        : bilingual(`人数未${zh}`, `which is not ${en}`),
    };
  }

  const span = spanOf(bounds, votes);
  if (!isCertain(judgeMajority(majority, span, spanOf(bounds, tookPart))))
    return { votes: people, standing: bilingual(`人数和面积都${zh}`, `${en} of both owners and area`) };

  const least = span.least.area / 100n;
  return {
    votes: bilingual(`${people.zh}、面积不少于 ${least} ㎡`, `${people.en} with at least ${least} m²`),
    standing: bilingual(`都${zh}`, `${en} of both owners and area`),
  };
}

const votesFor = ({ options }: ItemResult, position: number): Weight => options[position]?.both ?? ZERO;

function describeMatter(poll: PollFigures, item: MatterResult, reading: MatterReading): Bilingual[] {
  const { title } = item;
  if (reading.tookPart.people === 0n) return [nobody(title)];

  const { votes, standing } = describeVotes(poll, item.majority, votesFor(item, 0), reading.approval, reading);
  const verdict = VERDICTS[reading.verdict];
  return [
    bilingual(
      `${title}：同意 ${votes.zh}，${standing.zh}，${verdict.zh}（民法典第二百七十八条）。`,
      `${title}: ${votes.en} in favour, ${standing.en}: ${verdict.en} (Civil Code, article 278).`,
    ),
  ];
}

function describeChoice(poll: PollFigures, item: ChoiceResult, reading: ChoiceReading): Bilingual[] {
  if (reading.tookPart.people === 0n) return [nobody(item.title)];

  const names = item.options.map(({ name }) => name);
  const against = describePeople(votesFor(item, reading.approvals.length).people);
  const bothExceedHalf = bilingual('人数和面积都过半数', 'a majority of both owners and area');

  const offers = reading.approvals.map((approval, offer) => {
    const name = names[offer] ?? '';
    const { votes, standing } = describeVotes(poll, item.majority, votesFor(item, offer), approval, reading);
    return bilingual(
      `“${name}”得到 ${votes.zh}同意，${standing.zh}。`,
      `“${name}”: ${votes.en} in favour, ${standing.en}.`,
    );
  });
  return [choiceSentence(item.title, names, reading, against, bothExceedHalf), ...offers];
}

/** Explains an order that the candidates' head counts do not. */
function describeRanking(item: CommitteeResult, { approvals, verdict }: CommitteeReading): Bilingual | undefined {
  const { ranking } = item.committee;
  const qualified = approvals.flatMap(({ carried }, position) =>
    carried && item.struck.every(({ candidate }) => candidate !== position) ? [votesFor(item, position).people] : [],
  );
  if (verdict === 'too_few_took_part' || qualified.length < 2) return undefined;

  const isOrderEvident = ranking === 'people_then_area' && new Set(qualified).size === qualified.length;
  return isOrderEvident ? undefined : RANKINGS[ranking];
}

function describeElection(poll: PollFigures, item: CommitteeResult, reading: CommitteeReading): Bilingual[] {
  const seats = committeeSentence(item.committee.seats, reading);
  const ranking = describeRanking(item, reading);

  const candidates = reading.approvals.map((approval, position) => {
    const name = item.options[position]?.name ?? '';
    const { votes, standing } = describeVotes(poll, 'ordinary', votesFor(item, position), approval, reading);
    const { zh, en } = bilingual(
      `${name}得到 ${votes.zh}同意，${standing.zh}`,
      `${name}: ${votes.en} in favour, ${standing.en}`,
    );

    const strike = item.struck.find(({ candidate }) => candidate === position);
    if (strike) return bilingual(`${zh}；${describeStrike(strike).zh}。`, `${en}; ${describeStrike(strike).en}.`);
    if (reading.tookPart.people === 0n) return nobody(name);

    const place = placeOf(reading, position, approval.carried);
    return bilingual(`${zh}，${place.zh}（民法典第二百七十八条）。`, `${en}: ${place.en} (Civil Code, article 278).`);
  });
  return [ranking ? bilingual(seats.zh + ranking.zh, `${seats.en} ${ranking.en}`) : seats, ...candidates];
}

export function describePublicItem(poll: PollFigures, item: ItemResult, blank: BlankRule): Bilingual[] {
  const describe = <T extends Reading>(readings: Readings<T>, outcome: (reading: T) => Bilingual[]): Bilingual[] =>
    sentencesOf(readings, blank, (reading) => [describeTurnout(poll, reading), ...outcome(reading)]);
  switch (item.type) {
    case 'matter':
      return describe(item.readings, (reading) => describeMatter(poll, item, reading));
    case 'choice':
      return describe(item.readings, (reading) => describeChoice(poll, item, reading));
    case 'committee':
      return describe(item.readings, (reading) => describeElection(poll, item, reading));
  }
}
