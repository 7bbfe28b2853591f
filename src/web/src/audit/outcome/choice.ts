/**
 * Decides a choice between several options. The law does not allow a plurality win, so each option is treated as a
 * proposal. Its votes are in favour, "none of these" (都不同意) is against, and all other valid votes are abstentions.
 */
import { compare, type Committee } from './committee.ts';
import type { Approval, Majority } from './law.ts';
import { readMatter, type MatterReading } from './matter.ts';
import { readings, tookPart, type BlankRule, type Readings, type Turnout } from './turnout.ts';
import { lessOf, type Weight } from './weight.ts';

type Ranking = Committee['ranking'];

export interface ChoiceVotes {
  readonly turnout: Turnout;
  /** The totals for each option, then "none of these" and "abstain". They add up to the valid ballots. */
  readonly answers: readonly Weight[];
}

/**
 * The outcome under one definition of turnout. Options are identified by their position in the published order, and
 * `carried` means that one of them won.
 */
export interface ChoiceReading extends Omit<MatterReading, 'approval'> {
  readonly approvals: readonly Approval[];
  readonly winner: number | undefined;
  /** The options that go to a run-off. Empty unless a first round ended without a decision. */
  readonly runOff: readonly number[];
}

/** Omit `ranking` if a run-off is not allowed. */
export const decideChoice = (
  majority: Majority,
  votes: ChoiceVotes,
  blank: BlankRule,
  ranking?: Ranking,
): Readings<ChoiceReading> =>
  readings(blank, (rule) => readChoice(majority, votes, tookPart(votes.turnout, rule), ranking));

/** Decides the outcome for the given participants. */
export function readChoice(
  majority: Majority,
  { turnout, answers }: ChoiceVotes,
  participants: Weight,
  ranking?: Ranking,
): ChoiceReading {
  const offers = answers.slice(0, -2);
  const against = answers[offers.length] as Weight;
  const outcomes = offers.map((favour) =>
    readMatter(
      majority,
      { turnout, favour, against, abstain: lessOf(lessOf(turnout.valid, favour), against) },
      participants,
    ),
  );

  const winner = outcomes.findIndex(({ verdict }) => verdict === 'carried');
  // Without a winner all offers have the same verdict: they share the turnout and the votes against.
  const { participation, verdict } = outcomes[Math.max(winner, 0)] as MatterReading;

  return {
    tookPart: participants,
    participation,
    verdict,
    approvals: outcomes.map(({ approval }) => approval),
    winner: winner < 0 ? undefined : winner,
    runOff: ranking && verdict === 'no_decision' ? selectRunOff(offers, ranking, participants) : [],
  };
}

/**
 * Selects the top two options and any tied for second place. The leaders by people are added if none of them was
 * selected, and then likewise the leaders by area.
 */
function selectRunOff(offers: readonly Weight[], ranking: Ranking, participants: Weight): number[] {
  let selected = offers.map(
    (votes) => offers.filter((other) => compare(ranking, other, votes, participants) < 0).length < 2,
  );
  for (const count of ['people', 'area'] as const) {
    const leads = offers.map((votes) => offers.every((other) => other[count] <= votes[count]));
    if (!selected.some((isSelected, offer) => isSelected && leads[offer]))
      selected = leads.map((isLeader, offer) => isLeader || selected[offer] === true);
  }
  return selected.flatMap((isSelected, offer) => (isSelected ? [offer] : []));
}
