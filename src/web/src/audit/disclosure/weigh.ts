/** Says whether uncounted ballots, disputed ballots or shortened periods could change a result. */
import type { Edition } from '../head-counts.ts';
import type { Ranking } from '../outcome/committee.ts';
import { add, equals, lessOf, ZERO } from '../outcome/weight.ts';
import type { Participation } from '../record/annex.ts';
import type { ItemResult } from '../record/decide.ts';
import { listAnnulled, type Ruling } from '../record/rulings.ts';
import { mayHaveLoweredTurnout, type Facts } from './facts.ts';
import { couldChange, couldLoseByPeople, dependsOnInvalid, measureMargin, type Margin } from './item.ts';
import type { Line } from './levels.ts';
import { describeDisclosure } from './sentences.ts';
import { sumAll, sumBlocking, toDisputed, weighOmitted } from './sums.ts';

/** The result after all of its rulings. */
export interface CurrentResult {
  readonly items: readonly ItemResult[];
  readonly participation: Participation;
  readonly ranking: Ranking;
  readonly rulings: readonly Ruling[];
}

/** The part of an item's disclosure that cannot be worked out without exact areas. */
export interface Effect {
  /** Whether all doubts together could change the outcome. */
  readonly couldChange: boolean;
  /** Whether the blocking doubts alone could change it. */
  readonly isContested: boolean;
  /** Whether a shortened period may have kept enough owners from voting to change it. */
  readonly nonVotersCouldChange: boolean;
}

/** The service's word on what some facts, in head counts, mean for each item. */
export interface Attested {
  readonly facts: Facts;
  readonly effects: readonly Effect[];
}

export interface ItemDisclosure extends Effect {
  readonly dependsOnInvalid: boolean;
  readonly isAnnulled: boolean;
  readonly margin: Margin;
}

export interface Disclosure {
  /** False for an older record, which states no facts and shows only voided and lost ballots. */
  readonly isStated: boolean;
  /** In the public edition, the facts and margins give every voter an area of 1, which is never shown. */
  readonly edition: Edition;
  readonly facts: Facts;
  readonly items: readonly ItemDisclosure[];
  readonly lines: readonly Line[];
  /** The public edition, if this is the full one of a record of version 4. */
  readonly inHeadCounts?: Disclosure;
}

export function weighItems(result: CurrentResult, facts: Facts, isAtRisk = couldChange): ItemDisclosure[] {
  const nonVoters = lessOf(result.participation.entitled, result.participation.tookPart);
  const all = toDisputed(sumAll(facts, result.participation.entitled), nonVoters);
  const blocking = toDisputed(sumBlocking(facts, result.participation.entitled), nonVoters);
  const withNonVoters = { removed: all.removed, added: add(all.removed, nonVoters) };
  const doNonVotersMatter = mayHaveLoweredTurnout(facts) && !equals(nonVoters, ZERO);
  const omitted = weighOmitted(facts);
  const annulled = listAnnulled(result.rulings);

  return result.items.map(
    (item, position): ItemDisclosure => ({
      couldChange: isAtRisk(item, all, omitted.all),
      isContested: isAtRisk(item, blocking, omitted.upheld),
      nonVotersCouldChange: doNonVotersMatter && isAtRisk(item, withNonVoters, omitted.all),
      dependsOnInvalid: dependsOnInvalid(item),
      isAnnulled: annulled.includes(position),
      margin: measureMargin(item, result.ranking),
    }),
  );
}

/** Head counts cannot show that an outcome is safe from anything that the service left out. */
function listEffects(
  { facts: signed, effects }: Attested,
  facts: Facts,
  { entitled, tookPart }: Participation,
): Effect[] {
  const sums = sumAll(facts, entitled);
  const signedSums = sumAll(signed, entitled);
  const hasMoreDoubts =
    !equals(sums.counted, signedSums.counted) ||
    !equals(sums.uncounted, signedSums.uncounted) ||
    !equals(weighOmitted(facts).all, weighOmitted(signed).all);
  const areNonVotersUnweighed =
    !equals(tookPart, entitled) && mayHaveLoweredTurnout(facts) && (hasMoreDoubts || !mayHaveLoweredTurnout(signed));

  return effects.map((effect) => ({
    couldChange: effect.couldChange || hasMoreDoubts,
    isContested: effect.isContested,
    nonVotersCouldChange: effect.nonVotersCouldChange || areNonVotersUnweighed,
  }));
}

/** Finds the candidate who is next in line for a seat, which head counts alone may not show. */
function findNextInLine(item: ItemResult | undefined): number | undefined {
  if (item?.type !== 'committee') return undefined;

  const { ties, alternates } = item.readings.byRule;
  return ties.find(({ seats }) => seats > 0)?.candidates[0] ?? alternates[0];
}

function weighInHeadCounts(result: CurrentResult, facts: Facts, attested: Attested): ItemDisclosure[] {
  const effects = listEffects(attested, facts, result.participation);
  return weighItems(result, facts, couldLoseByPeople).map(({ margin, ...item }, position) => {
    const stated = effects[position] ?? item;
    const rival = margin.rival === undefined ? undefined : (findNextInLine(result.items[position]) ?? margin.rival);
    return {
      ...item,
      couldChange: item.couldChange || stated.couldChange,
      isContested: item.isContested || stated.isContested,
      nonVotersCouldChange: item.nonVotersCouldChange || stated.nonVotersCouldChange,
      margin: { ...margin, rival },
    };
  });
}

/** Pass `attested` if the result and the facts have only head counts. */
export function weighFacts(result: CurrentResult, facts: Facts, isStated: boolean, attested?: Attested): Disclosure {
  const items = attested ? weighInHeadCounts(result, facts, attested) : weighItems(result, facts);
  const weighed = { isStated, edition: attested ? 'public' : 'full', facts, items } as const;
  return { ...weighed, lines: describeDisclosure(weighed, result) };
}
