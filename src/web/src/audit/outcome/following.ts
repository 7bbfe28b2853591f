/**
 * The second tally where 议事规则 lets silence follow the majority: always apart from the first, and labelled.
 *
 * The voters concerned got the ballot with proof and were warned of what silence means. They are added to those who took part and to the
 * side that already has more than half of both counts; where no side has, nothing can be followed and there is no second tally.
 */
import { readChoice, type ChoiceReading, type ChoiceVotes } from './choice.ts';
import { decideCommittee, readCommittee, type Committee, type CommitteeReading } from './committee.ts';
import { approval, type Majority } from './law.ts';
import { decideMatter, readMatter, type MatterReading, type MatterVotes } from './matter.ts';
import { addChecked, OutcomeFault, tookPart, tooLarge, type BlankRule, type Turnout } from './turnout.ts';
import { isWithin, sumOf, type Weight } from './weight.ts';

interface Followed<T> {
  /** The votes with the silent added: 同意 of a matter or of each candidate, or every answer of a choice. */
  readonly favour: readonly Weight[];
  readonly reading: T;
}

/** A matter with the silent added to the majority; none if neither 同意 nor 反对 nor 弃权 has more than half of both. */
export function followedMatter(
  majority: Majority,
  votes: MatterVotes,
  blank: BlankRule,
  silent: Weight,
): Followed<MatterReading> | undefined {
  const before = decideMatter(majority, votes, blank).byRule.tookPart;
  const after = added(votes.turnout, before, silent);
  const answers = follow([votes.favour, votes.against, votes.abstain], before, silent);
  if (!answers) return undefined;
  const [favour, against, abstain] = answers as [Weight, Weight, Weight];
  return { favour: [favour], reading: readMatter(majority, { ...votes, favour, against, abstain }, after) };
}

/** The same for a choice. Several offers together are no majority that could be followed. */
export function followedChoice(majority: Majority, votes: ChoiceVotes, blank: BlankRule, silent: Weight): Followed<ChoiceReading> | undefined {
  const before = tookPart(votes.turnout, blank);
  const after = added(votes.turnout, before, silent);
  const answers = follow(votes.answers, before, silent);
  return answers && { favour: answers, reading: readChoice(majority, { ...votes, answers }, after) };
}

/** The answers with the silent added to the one that has more than half of both counts, if one has. */
function follow(answers: readonly Weight[], before: Weight, silent: Weight): Weight[] | undefined {
  const leader = answers.findIndex((votes) => approval('ordinary', votes, before).carried);
  return leader < 0 ? undefined : answers.map((votes, answer) => (answer === leader ? addChecked(votes, silent) : votes));
}

/**
 * An election with the silent added: to a candidate's votes where more than half of both chose that candidate, and everywhere to those
 * who took part.
 */
export function followedCommittee(
  committee: Committee,
  turnout: Turnout,
  favour: readonly Weight[],
  struck: readonly number[],
  silent: Weight,
): Followed<CommitteeReading> {
  const { tookPart: before, approvals } = decideCommittee(committee, turnout, favour).byRule;
  const after = added(turnout, before, silent);
  const own = favour.map((votes, candidate) => (approvals[candidate]?.carried ? addChecked(votes, silent) : votes));
  return { favour: own, reading: readCommittee(committee, own, after, turnout.total, struck) };
}

/** Those who took part and the silent. A ballot that is in, even void, is no silence. */
function added({ total, valid, blank, invalid }: Turnout, before: Weight, silent: Weight): Weight {
  const returned = sumOf([valid, blank, invalid, silent]);
  if (!returned) throw tooLarge();
  if (!isWithin(returned, total)) throw new OutcomeFault('参加的比名册上的还多', "the turnout exceeds the roll's totals");
  return addChecked(before, silent);
}
