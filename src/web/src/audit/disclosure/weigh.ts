/** Says whether uncounted ballots, disputed ballots or shortened periods could change a result. */
import type { Ranking } from '../outcome/committee.ts';
import { add } from '../outcome/uncertainty.ts';
import { equals, lessOf, ZERO } from '../outcome/weight.ts';
import type { Participation } from '../record/annex.ts';
import type { ItemResult } from '../record/decide.ts';
import { listAnnulled, type Ruling } from '../record/rulings.ts';
import { mayHaveLoweredTurnout, type Facts } from './facts.ts';
import { couldChange, dependsOnInvalid, measureMargin, type Margin } from './item.ts';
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

export interface ItemDisclosure {
  /** Whether all doubts together could change the outcome. */
  readonly couldChange: boolean;
  /** Whether the blocking doubts alone could change it. */
  readonly isContested: boolean;
  /** Whether a shortened period may have kept enough owners from voting to change it. */
  readonly nonVotersCouldChange: boolean;
  readonly dependsOnInvalid: boolean;
  readonly isAnnulled: boolean;
  readonly margin: Margin;
}

export interface Disclosure {
  /** False for an older record, which states no facts and shows only voided and lost ballots. */
  readonly isStated: boolean;
  readonly facts: Facts;
  readonly items: readonly ItemDisclosure[];
  readonly lines: readonly Line[];
}

export function weighFacts(result: CurrentResult, facts: Facts, isStated: boolean): Disclosure {
  const nonVoters = lessOf(result.participation.entitled, result.participation.tookPart);
  const all = toDisputed(sumAll(facts, result.participation.entitled), nonVoters);
  const blocking = toDisputed(sumBlocking(facts, result.participation.entitled), nonVoters);
  const withNonVoters = { removed: all.removed, added: add(all.removed, nonVoters) };
  const doNonVotersMatter = mayHaveLoweredTurnout(facts) && !equals(nonVoters, ZERO);
  const omitted = weighOmitted(facts);
  const annulled = listAnnulled(result.rulings);

  const items = result.items.map(
    (item, position): ItemDisclosure => ({
      couldChange: couldChange(item, all, omitted.all),
      isContested: couldChange(item, blocking, omitted.upheld),
      nonVotersCouldChange: doNonVotersMatter && couldChange(item, withNonVoters, omitted.all),
      dependsOnInvalid: dependsOnInvalid(item),
      isAnnulled: annulled.includes(position),
      margin: measureMargin(item, result.ranking),
    }),
  );

  const weighed = { isStated, facts, items };
  return { ...weighed, lines: describeDisclosure(weighed, result) };
}
