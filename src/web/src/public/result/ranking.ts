/** Ranks an election's candidates and determines each one's outcome. */
import type { Schema } from '../../base/query.ts';
import type { Committee } from './shape.ts';

/** The standings of candidates who have both majorities. */
const WITH_MAJORITY = ['elected', 'unseated', 'drawn', 'alternate', 'tied', 'tiedAlternate', 'outranked'] as const;
export type Standing =
  (typeof WITH_MAJORITY)[number] | 'struck' | 'notElected' | 'fewPeople' | 'littleArea' | 'fewOfBoth';

export interface Ranked {
  /** The zero-based index in the published candidate list. */
  readonly position: number;
  readonly name: string;
  readonly votes: Schema<'Tally'>;
  readonly standing: Standing;
  /** Tied candidates share a rank. Candidates who were struck off have none. */
  readonly rank: number | undefined;
}

type Lot = Pick<Schema<'TieLot'>, 'order' | 'settled'> | null | undefined;

export const hasSeat = ({ standing }: Ranked): boolean => standing === 'elected' || standing === 'drawn';

function getCandidateStatus(
  { by_rule: reading }: Committee['readings'],
  position: number,
  name: string,
  lot: Lot,
): Standing {
  if (reading.verdict === 'too_few_took_part') return 'notElected';
  if (reading.elected.includes(position)) return reading.verdict === 'too_few_elected' ? 'unseated' : 'elected';

  const settled = lot?.settled ?? [];
  if (settled.some(({ seats }) => seats.includes(name))) return 'drawn';
  if (reading.alternates.includes(position) || settled.some(({ alternates }) => alternates.includes(name)))
    return 'alternate';
  if (settled.some(({ nothing }) => nothing.includes(name))) return 'notElected';

  const tie = reading.ties.find(({ candidates }) => candidates.includes(position));
  if (tie) return tie.seats > 0 ? 'tied' : 'tiedAlternate';

  const approval = reading.approvals[position];
  const { people, area } = approval?.standing ?? {};
  if (people === 'above') return approval?.carried ? 'outranked' : 'littleArea';
  // The public edition does not compare the area.
  return area === undefined || area === 'above' ? 'fewPeople' : 'fewOfBoth';
}

/** Sorts candidates in the certificate's order, then by votes. `struck` holds the positions of those struck off. */
export function rankCandidates({ options, readings }: Committee, struck: readonly number[], lot?: Lot): Ranked[] {
  const { elected, alternates, ties } = readings.by_rule;
  const tiedForSeats = ties.filter(({ seats }) => seats > 0).flatMap(({ candidates }) => candidates);
  const placed = [...elected, ...tiedForSeats, ...alternates, ...ties.flatMap(({ candidates }) => candidates)];

  const placeOf = (position: number): number => {
    if (struck.includes(position)) return placed.length + 1;
    const [first = position] = ties.find(({ candidates }) => candidates.includes(position))?.candidates ?? [];
    return placed.includes(first) ? placed.indexOf(first) : placed.length;
  };
  const drawOrderOf = (name: string): number => lot?.order?.indexOf(name) ?? 0;

  const sorted = options
    .map(({ name, both: votes }, position) => ({ position, name, votes }))
    .sort(
      (one, other) =>
        placeOf(one.position) - placeOf(other.position) ||
        other.votes.people - one.votes.people ||
        (other.votes.area ?? 0) - (one.votes.area ?? 0) ||
        drawOrderOf(one.name) - drawOrderOf(other.name),
    );

  return sorted.map((candidate) => {
    if (struck.includes(candidate.position)) return { ...candidate, standing: 'struck', rank: undefined };

    const { people, area } = candidate.votes;
    // Without areas, only the certificate's order tells equal head counts apart.
    const isLevel = ({ votes, position }: typeof candidate): boolean =>
      votes.people === people &&
      (area === undefined ? placeOf(position) === placeOf(candidate.position) : votes.area === area);
    const rank = 1 + sorted.findIndex(isLevel);
    return { ...candidate, standing: getCandidateStatus(readings, candidate.position, candidate.name, lot), rank };
  });
}

/** Says how area shaped the ranking, if the head counts alone do not explain it. */
export function findAreaInfluence(ranked: readonly Ranked[]): 'equalByArea' | 'rankedWithArea' | undefined {
  const contenders = ranked.filter(({ standing }) => WITH_MAJORITY.some((other) => other === standing));
  const leads = contenders.flatMap(({ rank, votes }, index) => {
    const next = contenders[index + 1];
    return next && next.rank !== rank ? [votes.people - next.votes.people] : [];
  });

  if (leads.some((lead) => lead < 0)) return 'rankedWithArea';
  return leads.includes(0) ? 'equalByArea' : undefined;
}
