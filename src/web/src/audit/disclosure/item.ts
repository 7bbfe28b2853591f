/** Measures how close the result of one agenda item is. */
import { compare, type Ranking } from '../outcome/committee.ts';
import { participation } from '../outcome/law.ts';
import { findMajority, findQuorum, Uncertainty, type Disputed } from '../outcome/uncertainty.ts';
import { add, ZERO, type Weight } from '../outcome/weight.ts';
import type { ChoiceResult, CommitteeResult, ItemResult, MatterResult } from '../record/decide.ts';

/** The figures that decided an item, next to the thresholds that they had to reach. */
export interface Margin {
  readonly tookPart: Weight;
  readonly quorum: Weight;
  readonly votes: Weight;
  readonly majority: Weight;
  /** The position of the last elected candidate, or else of the leading candidate or option. */
  readonly option: number;
  /** The position of the best candidate without a seat, if anybody was elected. */
  readonly rival: number | undefined;
}

const votesFor = ({ options }: ItemResult, position: number): Weight => options[position]?.both ?? ZERO;

/** Lists the positions of the answers that can win. */
function listContenders(item: ItemResult): number[] {
  const positions = [...item.options.keys()];
  // Proposals and choices both end with an answer against and an abstention.
  if (item.type !== 'committee') return positions.slice(0, -2);
  return positions.filter((position) => !item.struck.some(({ candidate }) => candidate === position));
}

function couldChangeVerdict(item: MatterResult | ChoiceResult, bounds: Uncertainty): boolean {
  const offers = listContenders(item).map((position) => votesFor(item, position));
  const winner = offers.find((votes) => bounds.isCarried(item.majority, votes));
  if (winner) return bounds.couldCross(item.majority, winner);

  const against = votesFor(item, offers.length);
  return offers.some((votes) => bounds.couldCross(item.majority, votes)) || bounds.couldCross('ordinary', against);
}

/** A run-off is certain if its two options stay ahead by both people and area, and thus under every ranking. */
function couldChangeRunOff(item: ChoiceResult, bounds: Uncertainty): boolean {
  const { runOff } = item.readings.byRule;
  const couldReach = (behind: Weight, ahead: Weight): boolean =>
    bounds.couldReach('people_then_area', behind, ahead) || bounds.couldReach('area_then_people', behind, ahead);

  const others = listContenders(item).filter((position) => !runOff.includes(position));
  return (
    runOff.length > 2 ||
    others.some((other) => runOff.some((ahead) => couldReach(votesFor(item, other), votesFor(item, ahead))))
  );
}

function couldChangeCommittee(item: CommitteeResult, bounds: Uncertainty): boolean {
  const { committee } = item;
  const { elected, alternates, ties } = item.readings.byRule;
  // A single ballot can break a tie.
  if (ties.length > 0) return true;

  const placed = [...elected, ...alternates];
  const hasVacancy = placed.length < committee.seats + committee.alternates;

  return listContenders(item).some((position) => {
    const votes = votesFor(item, position);
    const couldCross = bounds.couldCross('ordinary', votes);
    const couldReach = (ahead: number): boolean => bounds.couldReach(committee.ranking, votes, votesFor(item, ahead));

    // The order of the members does not matter, but that of the alternates does.
    if (elected.includes(position)) return couldCross;
    if (alternates.includes(position)) return couldCross || placed.slice(0, placed.indexOf(position)).some(couldReach);

    const couldQualify = couldCross || bounds.isCarried('ordinary', votes);
    return couldQualify && (hasVacancy || placed.some(couldReach));
  });
}

/** Omitted owners raise the quorum whether or not they would have voted. Returns nothing if that alone loses it. */
function bound(item: ItemResult, { removed, added }: Disputed, omitted: Weight): Uncertainty | undefined {
  const { tookPart } = item.readings.byRule;
  const listed = item.turnout.both.total;
  const total = add(listed, omitted);
  if (participation(tookPart, listed).reached && !participation(tookPart, total).reached) return undefined;

  return new Uncertainty(tookPart, total, { removed, added: add(added, omitted) });
}

/** Whether the disputed ballots could change the verdict, winners, order of alternates, ties or run-off. */
export function couldChange(item: ItemResult, disputed: Disputed, omitted: Weight): boolean {
  const bounds = bound(item, disputed, omitted);
  if (!bounds) return true;
  const answer = bounds.answerFromQuorum();
  if (answer !== undefined) return answer;

  if (item.type === 'committee') return couldChangeCommittee(item, bounds);
  return couldChangeVerdict(item, bounds) || (item.type === 'choice' && couldChangeRunOff(item, bounds));
}

function couldUnseat(item: CommitteeResult, bounds: Uncertainty): boolean {
  const { elected, alternates, ties, approvals } = item.readings.byRule;
  if (ties.length > 0) return true;
  if ([...elected, ...alternates].some((placed) => bounds.couldCross('ordinary', votesFor(item, placed)))) return true;

  const lastMember = elected[elected.length - 1];
  if (lastMember === undefined || item.committee.ranking !== 'people_then_area') return false;

  // Without an area, a rival needs strictly more people.
  return listContenders(item)
    .filter((position) => !elected.includes(position) && approvals[position]?.carried)
    .map((position) => ({ ...votesFor(item, position), area: 0n }))
    .some((votes) => bounds.couldReach('people_then_area', votes, votesFor(item, lastMember)));
}

/**
 * Whether the head counts alone show that the quorum or a win could be lost, which implies `couldChange` whatever the
 * areas are. Every voter must have an area of 1.
 */
export function couldLoseByPeople(item: ItemResult, disputed: Disputed, omitted: Weight): boolean {
  const { verdict } = item.readings.byRule;
  if (verdict === 'too_few_took_part') return false;

  const bounds = bound(item, disputed, omitted);
  if (!bounds) return true;
  const answer = bounds.answerFromQuorum();
  if (answer !== undefined) return answer;

  if (item.type === 'committee') return couldUnseat(item, bounds);
  if (verdict === 'rejected') return bounds.couldCross('ordinary', votesFor(item, listContenders(item).length));

  const winner = item.type === 'choice' ? item.readings.byRule.winner : 0;
  return verdict === 'carried' && winner !== undefined && bounds.couldCross(item.majority, votesFor(item, winner));
}

/** Whether the outcome depends on the rule for counting blank and invalid ballots as turnout. */
export function dependsOnInvalid({ readings }: ItemResult): boolean {
  const [byRule, otherwise] = [readings.byRule, readings.otherwise].map((reading) => {
    const runOff = 'runOff' in reading ? reading.runOff : [];
    const seating =
      'elected' in reading ? [[...reading.elected].sort((a, b) => a - b), reading.alternates, reading.ties] : [];
    return JSON.stringify([reading.verdict, runOff, seating]);
  });
  return byRule !== otherwise;
}

export function measureMargin(item: ItemResult, ranking: Ranking): Margin {
  const { tookPart } = item.readings.byRule;
  const elected = item.type === 'committee' ? item.readings.byRule.elected : [];
  const [bestOther] = listContenders(item)
    .filter((position) => !elected.includes(position))
    .sort((a, b) => compare(ranking, votesFor(item, a), votesFor(item, b), tookPart) || a - b);
  const option = elected[elected.length - 1] ?? bestOther ?? 0;

  return {
    tookPart,
    quorum: findQuorum(item.turnout.both.total),
    votes: votesFor(item, option),
    majority: findMajority(item.type === 'committee' ? 'ordinary' : item.majority, tookPart),
    option,
    rival: elected.length > 0 ? bestOther : undefined,
  };
}
