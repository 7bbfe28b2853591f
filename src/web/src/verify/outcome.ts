/** Short summaries of the recomputed result for the poll, each agenda item and each candidate. */
import { standingOf } from '../audit/outcome/standing.ts';
import { STAGE_WORDS } from '../audit/archive/report.ts';
import { compare } from '../audit/outcome/committee.ts';
import { ZERO, type Weight } from '../audit/outcome/weight.ts';
import type { ChoiceResult, CommitteeResult, ItemResult } from '../audit/record/decide.ts';
import { findReservation, RECORD_STAGE_WORDS } from '../audit/record/report.ts';
import { CAUSES } from '../base/struck.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { AS_COUNTED, verdictOf, type Outcome } from '../public/result/verdict.ts';
import { describePlatform } from './paper-only.ts';
import type { Audited } from './work/messages.ts';

const PAPER_COUNT = bilingual('只按纸质选票', 'By the paper ballots alone');

/** Returns the candidates who won seats, or none if the item was annulled or no committee was formed. */
const seated = ({ isAnnulled, readings: { byRule } }: CommitteeResult): readonly number[] =>
  standingOf(byRule.verdict, byRule.elected, isAnnulled === true).winners;

export function outcomeOf(item: ItemResult): Outcome {
  const verdict = item.isAnnulled ? 'annulled' : item.readings.byRule.verdict;
  if (item.type === 'choice') {
    const chosen = item.options[item.readings.byRule.winner ?? -1]?.name;
    return { type: 'choice', verdict, ...(chosen !== undefined && { chosen }) };
  }
  return item.type === 'matter'
    ? { type: 'matter', verdict }
    : { type: 'committee', verdict, seats: item.committee.seats, elected: seated(item).length };
}

export const stageOf = (opened: Audited): Bilingual =>
  opened.kind === 'record' ? RECORD_STAGE_WORDS[opened.report.stage] : STAGE_WORDS[opened.report.stage];

/** Returns the result's headline and details, or the poll's stage if it has no result yet. */
export function summarize(opened: Audited): [headline: Bilingual, ...detail: Bilingual[]] {
  if (opened.kind !== 'record' || !opened.report.items) return [stageOf(opened)];

  const outcomes = opened.report.items.map(outcomeOf);
  const [platform] = describePlatform(opened.report);
  if (platform) {
    const { headline, detail } = verdictOf(outcomes, PAPER_COUNT);
    return [headline, bilingual(platform.zh + detail.zh, `${platform.en} ${detail.en}`)];
  }

  const qualifier = findReservation(opened.report) && AS_COUNTED;
  const { headline, detail } = verdictOf(outcomes, qualifier);
  return [headline, detail];
}

export interface RankedCandidate {
  readonly name: string;
  readonly votes: Weight;
  readonly isElected: boolean;
  readonly standing: Bilingual;
}

const STATUS_LABELS = {
  elected: bilingual('当选', 'Elected'),
  tied: bilingual('得票相同', 'Tied'),
  alternate: bilingual('候补', 'Alternate'),
  neither: bilingual('都未过半', 'No majority'),
  people: bilingual('人数未过半', 'Too few voters'),
  area: bilingual('面积未过半', 'Too little area'),
  chosen: bilingual('选定', 'Chosen'),
  runOff: bilingual('可进入第二轮', 'Eligible for run-off'),
  annulled: bilingual('已撤销', 'Annulled'),
  noSeat: bilingual('未当选', 'Not elected'),
};

function getOptionStatus(item: CommitteeResult, position: number): Bilingual {
  if (item.isAnnulled) return STATUS_LABELS.annulled;

  const { approvals, alternates, ties, verdict } = item.readings.byRule;
  const struck = item.struck.find(({ candidate }) => candidate === position);
  if (struck) return CAUSES[struck.cause] ?? STATUS_LABELS.noSeat;
  if (seated(item).includes(position)) return STATUS_LABELS.elected;

  const approval = approvals[position];
  if (approval?.standing.people !== 'above') {
    const lacksArea = item.areaCheck === undefined && approval?.standing.area !== 'above';
    return lacksArea ? STATUS_LABELS.neither : STATUS_LABELS.people;
  }
  if (!approval.carried) return STATUS_LABELS.area;

  if (verdict === 'too_few_elected') return STATUS_LABELS.noSeat;
  if (alternates.includes(position)) return STATUS_LABELS.alternate;
  return ties.some(({ candidates }) => candidates.includes(position)) ? STATUS_LABELS.tied : STATUS_LABELS.noSeat;
}

/** Lists a multiple-choice item's options in ballot order. */
export function listOffers({ options, isAnnulled, readings: { byRule } }: ChoiceResult): RankedCandidate[] {
  return options.map(({ name, both }, position) => {
    const isElected = !isAnnulled && position === byRule.winner;
    return {
      name,
      votes: both,
      isElected,
      standing: isElected
        ? STATUS_LABELS.chosen
        : !isAnnulled && byRule.runOff.includes(position)
          ? STATUS_LABELS.runOff
          : bilingual('', ''),
    };
  });
}

/** Sorts candidates by the poll's ranking rule, with the elected ones first. */
export function rankCandidates(item: CommitteeResult): RankedCandidate[] {
  const { tookPart, elected, alternates, ties } = item.readings.byRule;
  const winners = seated(item);
  const votesFor = (position: number): Weight => item.options[position]?.both ?? ZERO;

  // Without areas, only the certificate knows the order of those who have a place.
  const tiedForSeats = ties.flatMap(({ candidates, seats }) => (seats > 0 ? candidates : []));
  const tied = ties.flatMap(({ candidates }) => candidates);
  const placed = item.areaCheck === undefined ? [] : [...elected, ...tiedForSeats, ...alternates, ...tied];
  const placeOf = (position: number): number => (placed.includes(position) ? placed.indexOf(position) : placed.length);

  return [...item.options.entries()]
    .sort(
      ([one], [other]) =>
        Number(winners.includes(other)) - Number(winners.includes(one)) ||
        placeOf(one) - placeOf(other) ||
        compare(item.committee.ranking, votesFor(one), votesFor(other), tookPart),
    )
    .map(([position, { name, both }]) => ({
      name,
      votes: both,
      isElected: winners.includes(position),
      standing: getOptionStatus(item, position),
    }));
}
