/**
 * One of several offers, 都不同意 or 弃权. No law lets an offer win by plurality, so each is decided as a matter: its
 * votes are in favour, 都不同意 is against, and all other valid votes abstain.
 */
import { compare, type Committee } from './committee.ts';
import type { Approval, Majority } from './law.ts';
import { readMatter, type MatterReading } from './matter.ts';
import { readings, tookPart, type BlankRule, type Readings, type Turnout } from './turnout.ts';
import { lessOf, type Weight } from './weight.ts';

type Ranking = Committee['ranking'];

export interface ChoiceVotes {
  readonly turnout: Turnout;
  /** For each offer, for 都不同意 and for 弃权. They add up to the valid ballots. */
  readonly answers: readonly Weight[];
}

/**
 * A choice by one reading of who took part. Offers are positions in the published order; `carried` means that one of
 * them won.
 */
export interface ChoiceReading extends Omit<MatterReading, 'approval'> {
  readonly approvals: readonly Approval[];
  readonly winner: number | undefined;
  /** Empty unless a first round brought no decision. */
  readonly runOff: readonly number[];
}

/** `ranking` is left out where there can be no run-off. */
export const decideChoice = (
  majority: Majority,
  votes: ChoiceVotes,
  blank: BlankRule,
  ranking?: Ranking,
): Readings<ChoiceReading> =>
  readings(blank, (rule) => readChoice(majority, votes, tookPart(votes.turnout, rule), ranking));

/** The reading where `own` took part. */
export function readChoice(
  majority: Majority,
  { turnout, answers }: ChoiceVotes,
  own: Weight,
  ranking?: Ranking,
): ChoiceReading {
  const offers = answers.slice(0, -2);
  const against = answers[offers.length] as Weight;
  const each = offers.map((favour) =>
    readMatter(majority, { turnout, favour, against, abstain: lessOf(lessOf(turnout.valid, favour), against) }, own),
  );
  const winner = each.findIndex(({ verdict }) => verdict === 'carried');
  // Without a winner all offers have the same verdict: they share the turnout and the votes against.
  const { participation, verdict } = each[Math.max(winner, 0)] as MatterReading;
  return {
    tookPart: own,
    participation,
    verdict,
    approvals: each.map(({ approval }) => approval),
    winner: winner < 0 ? undefined : winner,
    runOff: ranking && verdict === 'no_decision' ? selectRunOff(offers, ranking, own) : [],
  };
}

/**
 * The first two and all that are tied with the second; then the leaders by people, and by area, if none of them is in
 * yet.
 */
function selectRunOff(offers: readonly Weight[], ranking: Ranking, own: Weight): number[] {
  let selected = offers.map((votes) => offers.filter((other) => compare(ranking, other, votes, own) < 0).length < 2);
  for (const count of ['people', 'area'] as const) {
    const leads = offers.map((votes) => offers.every((other) => other[count] <= votes[count]));
    if (!selected.some((isIn, offer) => isIn && leads[offer]))
      selected = leads.map((isLeader, offer) => isLeader || selected[offer] === true);
  }
  return selected.flatMap((isIn, offer) => (isIn ? [offer] : []));
}
