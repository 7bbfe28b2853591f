/** Checks the outcomes in a public certificate against the ranges that its head counts allow. */
import type { AreaBounds } from '../../outcome/area-bounds.ts';
import type { ChoiceReading } from '../../outcome/choice.ts';
import { fillSeats, type CommitteeReading, type Ranking, type Seating } from '../../outcome/committee.ts';
import type { Approval, Majority } from '../../outcome/law.ts';
import type { MatterVerdict } from '../../outcome/matter.ts';
import type { Weight } from '../../outcome/weight.ts';
import type { AreaCheck, CommitteeResult, ItemResult } from '../decide.ts';
import {
  isCertain,
  judgeMajority,
  judgeQuorum,
  judgeRank,
  spanOf,
  type Possible,
  type Rank,
  type Span,
} from './ranges.ts';

/** What the items of a poll share. */
export interface PollFigures {
  readonly bounds: AreaBounds;
  readonly entitled: Weight;
  readonly ranking: Ranking;
  readonly isFirstRound: boolean;
}

class Impossible extends Error {}

function ensure(condition: boolean): asserts condition {
  if (!condition) throw new Impossible();
}

function checkClaim(possible: Possible, claim: boolean): boolean {
  ensure(claim ? possible.yes : possible.no);
  return isCertain(possible);
}

const ascends = (numbers: readonly number[]): boolean =>
  numbers.every((number, index) => number > (numbers[index - 1] ?? -1));

const serialize = ({ elected, alternates, ties, verdict }: Seating): string =>
  JSON.stringify([elected, alternates, ties.map((tie) => [tie.candidates, tie.seats, tie.alternates]), verdict]);

/** Lists the candidates who have a place or a tie, in groups of equal rank, best first. */
function listGroups({ elected, alternates, ties }: Seating, candidates: number): (readonly number[])[] {
  const tied = ties.flatMap((tie) => tie.candidates);
  ensure([elected, alternates, tied].every(({ length }) => length <= candidates));
  ensure(ties.every((tie) => tie.candidates.length > 1 && ascends(tie.candidates)));

  const later = [
    ...ties.filter(({ seats }) => seats > 0).map((tie) => tie.candidates),
    ...alternates.map((alternate) => ties.find((tie) => tie.candidates.includes(alternate))?.candidates ?? [alternate]),
    ...ties.map((tie) => tie.candidates),
  ];

  const groups: (readonly number[])[] = elected.map((member) => [member]);
  for (const group of later) {
    if (!groups.some((known) => known.join() === group.join())) groups.push(group);
  }
  return groups;
}

/** The figures of one item under one reading. Each check says whether its claim is certain, or throws `Impossible`. */
class Figures {
  private readonly poll: PollFigures;
  private readonly options: readonly Span[];
  private readonly tookPart: Span;

  constructor(poll: PollFigures, { options }: ItemResult, { tookPart }: { readonly tookPart: Weight }) {
    this.poll = poll;
    this.options = options.map(({ both }) => spanOf(poll.bounds, both));
    this.tookPart = spanOf(poll.bounds, tookPart);
  }

  /** Checks a proposal or a choice. The votes against follow the options that have `approvals`. */
  checkVerdict(majority: Majority, approvals: readonly Approval[], verdict: MatterVerdict): boolean {
    const hasQuorum = verdict !== 'too_few_took_part';
    const isQuorumCertain = this.checkQuorum(hasQuorum);
    const areApprovalsCertain = this.checkApprovals(majority, approvals).every(Boolean);
    const winners = approvals.filter(({ carried }) => carried).length;
    ensure(winners <= 1);
    if (!hasQuorum) return isQuorumCertain;

    ensure((verdict === 'carried') === (winners === 1));
    const isRejectionCertain =
      winners === 1 || this.checkMajority('ordinary', approvals.length, verdict === 'rejected');
    return isQuorumCertain && areApprovalsCertain && isRejectionCertain;
  }

  checkChoice(majority: Majority, { approvals, verdict, winner, runOff }: ChoiceReading): boolean {
    const isVerdictCertain = this.checkVerdict(majority, approvals, verdict);
    ensure(winner === (verdict === 'carried' ? approvals.findIndex(({ carried }) => carried) : undefined));

    if (this.poll.isFirstRound && verdict === 'no_decision')
      return this.checkRunOff(approvals.length, runOff) && isVerdictCertain;
    ensure(runOff.length === 0);
    return isVerdictCertain;
  }

  checkElection({ committee, struck }: CommitteeResult, reading: CommitteeReading): boolean {
    const hasQuorum = reading.verdict !== 'too_few_took_part';
    const isQuorumCertain = this.checkQuorum(hasQuorum);
    const certainApprovals = this.checkApprovals('ordinary', reading.approvals);
    if (!hasQuorum) {
      ensure([reading.elected, reading.alternates, reading.ties].every(({ length }) => length === 0));
      return isQuorumCertain;
    }

    const isStruck = (position: number): boolean => struck.some(({ candidate }) => candidate === position);
    const qualifies = (position: number): boolean =>
      reading.approvals[position]?.carried === true && !isStruck(position);
    const groups = listGroups(reading, this.options.length);
    const placed = groups.flat();
    ensure(placed.every(qualifies) && new Set(placed).size === placed.length);

    const rest = [...this.options.keys()].filter((position) => !placed.includes(position) && !isStruck(position));
    const runnersUp = rest.filter(qualifies);
    const seating = fillSeats(committee, [...groups, ...runnersUp.map((position) => [position])]);
    ensure(serialize(seating) === serialize(reading));

    const isOrderCertain = this.checkOrder(groups, reading.elected.length, runnersUp);
    const isFull = placed.length >= committee.seats + committee.alternates;
    const isOut = (position: number): boolean =>
      (certainApprovals[position] === true && !qualifies(position)) ||
      (isFull && placed.every((ahead) => this.rank(ahead, position).worst < 0));
    return (
      isQuorumCertain && isOrderCertain && placed.every((position) => certainApprovals[position]) && rest.every(isOut)
    );
  }

  private votes(option: number): Span {
    const votes = this.options[option];
    ensure(votes !== undefined);
    return votes;
  }

  private rank(own: number, other: number): Rank {
    return judgeRank(this.poll.ranking, this.votes(own), this.votes(other), this.tookPart);
  }

  private checkQuorum(isReached: boolean): boolean {
    return checkClaim(judgeQuorum(this.tookPart, this.poll.entitled), isReached);
  }

  private checkMajority(majority: Majority, option: number, isCarried: boolean): boolean {
    return checkClaim(judgeMajority(majority, this.votes(option), this.tookPart), isCarried);
  }

  private checkApprovals(majority: Majority, approvals: readonly Approval[]): boolean[] {
    return approvals.map(({ carried }, option) => this.checkMajority(majority, option, carried));
  }

  private checkRunOff(offerCount: number, runOff: readonly number[]): boolean {
    ensure(runOff.length > 0 && ascends(runOff) && runOff.every((offer) => offer < offerCount));

    const offers = [...this.options.keys()].slice(0, offerCount);
    const certainties = offers.map((offer) => {
      const others = offers.filter((other) => other !== offer);
      const ranks = others.map((other) => this.rank(other, offer));
      const mayLead = (by: keyof Weight): boolean =>
        others.every((other) => this.votes(other).least[by] <= this.votes(offer).most[by]);

      const must = ranks.filter(({ best }) => best < 0).length < 2;
      const may = ranks.filter(({ worst }) => worst < 0).length < 2 || mayLead('people') || mayLead('area');
      return checkClaim({ yes: may, no: !must }, runOff.includes(offer));
    });
    return certainties.every(Boolean);
  }

  /** The first `elected` groups are the members, whose order is no part of the outcome. */
  private checkOrder(groups: readonly (readonly number[])[], elected: number, rest: readonly number[]): boolean {
    const placed = groups.flatMap((group, place) => group.map((candidate) => ({ place, candidate })));
    const all = [...placed, ...rest.map((candidate) => ({ place: Infinity, candidate }))];

    let isOrderCertain = true;
    for (const [index, own] of placed.entries()) {
      for (const other of all.slice(index + 1)) {
        const { best, worst, mayBeLevel } = this.rank(own.candidate, other.candidate);
        if (other.place === own.place) {
          ensure(mayBeLevel);
          isOrderCertain &&= best === 0 && worst === 0;
        } else if (other.place < elected) {
          ensure(best <= 0);
        } else {
          ensure(best < 0);
          isOrderCertain &&= worst < 0;
        }
      }
    }
    return isOrderCertain;
  }
}

function checkReading(poll: PollFigures, item: ItemResult, which: 'byRule' | 'otherwise'): boolean {
  const figures = new Figures(poll, item, item.readings[which]);
  switch (item.type) {
    case 'matter':
      return figures.checkVerdict(item.majority, [item.readings[which].approval], item.readings[which].verdict);
    case 'choice':
      return figures.checkChoice(item.majority, item.readings[which]);
    case 'committee':
      return figures.checkElection(item, item.readings[which]);
  }
}

/** Returns undefined if no areas within the ranges give the item's outcome under both readings. */
export function checkClaims(poll: PollFigures, item: ItemResult): AreaCheck | undefined {
  try {
    checkReading(poll, item, 'otherwise');
    return checkReading(poll, item, 'byRule') ? 'implied' : 'attested';
  } catch (error) {
    if (error instanceof Impossible) return undefined;
    throw error;
  }
}
