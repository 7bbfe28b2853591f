/** Describes a poll's rules in words, and reads the limits that they set on the committee's size. */
import { countWinnersNeeded, FORMATIONS, type Election } from '../../audit/outcome/formation.ts';
import { extentSaid, type Part } from '../../base/extent.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { valueSaid } from '../../public/items/value.ts';
import { KEYS, VALUES } from '../../public/items/words.ts';
import type { Place } from '../office/places.ts';
import { METHOD } from './voting-method.ts';

type Rules = readonly Schema<'Rule'>[];

export const nameRule = (key: string): Bilingual => KEYS[key] ?? bilingual(key, key);

export const describeRuleValue = (key: string, value: unknown): Bilingual =>
  (typeof value === 'string' ? VALUES[value] : undefined) ?? valueSaid(key, value);

const valueOf = (rules: Rules, key: string): unknown => rules.find((rule) => rule.key === key)?.value;

/** Reads a numeric field of a rule, such as the minimum number of seats. */
function readNumberField(value: unknown, name: string): number {
  const field =
    typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>)[name] : undefined;
  return typeof field === 'number' ? field : 0;
}

function readSeats(rules: Rules): { min: number; max: number; smallSeats: number } {
  const read = (name: string): number => readNumberField(valueOf(rules, 'seats'), name);
  return { min: read('min'), max: read('max'), smallSeats: read('small_seats') };
}

/** What the form of an election offers. */
export interface CommitteeLimits {
  /** The sizes of a whole committee. */
  readonly seats: readonly number[];
  readonly maxAlternates: (seats: number) => number;
  /** The share of the seats, in percent, for which local law recommends alternates. */
  readonly alternatesPercent: number | undefined;
}

export function readCommitteeLimits(rules: Rules, place: Place | undefined): CommitteeLimits {
  const { min, max, smallSeats } = readSeats(rules);
  const sizes = Array.from({ length: Math.floor((max - min) / 2) + 1 }, (_, index) => min + 2 * index);
  const alternates = valueOf(rules, 'alternates');

  return {
    seats: smallSeats > 0 ? [smallSeats, ...sizes] : sizes,
    maxAlternates: (seats) =>
      alternates === 'none' ? 0 : alternates === 'half_of_seats' ? Math.floor(seats / 2) : seats,
    alternatesPercent: place?.alternates_percent,
  };
}

/** Returns the number of alternates that local law recommends for a whole committee, if it recommends any. */
export function suggestAlternates(limits: CommitteeLimits, { scope, seats }: Election): number | undefined {
  if (limits.alternatesPercent === undefined || scope !== 'whole') return undefined;
  return Math.min(Math.round((seats * limits.alternatesPercent) / 100), limits.maxAlternates(seats));
}

/** Counts the rules that have no written source. */
export const countAssumedRules = (rules: Rules): number => rules.filter((rule) => rule.basis === 'A').length;

const describeSelectionLimit = (seats: number): Bilingual =>
  bilingual(`选委员：一张票最多选 ${seats} 人，可以少选。`, `Owners can vote for up to ${seats} of the candidates.`);

function describeWinnersNeeded(rules: Rules, election: Election): Bilingual[] {
  if (election.scope !== 'whole') return [];

  const formation = FORMATIONS.find((known) => known === valueOf(rules, 'formation')) ?? 'minimum';
  const needed = countWinnersNeeded(election, { formation, seats: readSeats(rules) });
  return [
    bilingual(
      `至少选出 ${needed} 名委员，业委会才成立。`,
      `A committee is formed only if at least ${needed} members are elected.`,
    ),
  ];
}

/** Summarises the rules that most people need to know. Omit `election` if the poll has none. */
export function summaryOf(
  rules: Rules,
  scope: readonly Part[] | undefined,
  election?: Election,
  isPaperOnly = false,
): readonly Bilingual[] {
  const describe = (key: string): Bilingual => describeRuleValue(key, valueOf(rules, key));
  const roll = describe('roll_publish_days');
  const candidates = describe('candidate_publish_days');
  const notice = describe('notice_days');
  const window = describe('vote_window_days');
  const channel = isPaperOnly ? METHOD.paperOnly : describe('channel');
  const revote = describe('revote');
  const parking = describe('parking_as_area');

  const votesOnEachCandidate = valueOf(rules, 'candidate_vote') === 'each';
  const perCandidateSummary = bilingual(
    '选委员：对每位候选人投同意、反对或弃权。',
    'Owners vote for, against or abstain on each candidate.',
  );
  const candidateClause =
    election === undefined
      ? { zh: '', en: '' }
      : bilingual(`候选人公示 ${candidates.zh}，`, ` and the candidates for ${candidates.en}`);
  const owners = scope?.length
    ? bilingual(`${extentSaid(scope).zh}的业主`, `the owners of ${extentSaid(scope).en}`)
    : bilingual('全体业主', 'all owners');

  return [
    bilingual(
      `${owners.zh}中，人数、面积都有三分之二以上参加，表决才有效。`,
      `The poll is valid if at least two thirds of ${owners.en} take part, both by number of owners and by floor area.`,
    ),
    bilingual(
      `名册公示 ${roll.zh}，${candidateClause.zh}会议提前 ${notice.zh}公告。`,
      `The roll is displayed for ${roll.en}${candidateClause.en}. The meeting is announced ${notice.en} in advance.`,
    ),
    bilingual(`投票 ${window.zh}。${channel.zh}。`, `Voting lasts ${window.en} days. Voting methods: ${channel.en}.`),
    bilingual(`重新投票：${revote.zh}。`, `Voting again: ${revote.en}.`),
    ...(election === undefined
      ? []
      : [
          votesOnEachCandidate ? perCandidateSummary : describeSelectionLimit(election.seats),
          ...describeWinnersNeeded(rules, election),
        ]),
    bilingual(`算票数时，车位面积${parking.zh}。`, `When votes are counted, parking area ${parking.en}.`),
  ];
}
