/** Ranks an election's candidates and determines each one's outcome. */
import type { Schema } from '../../base/query.ts';
import type { Committee } from './shape.ts';

export type Standing =
  | 'elected'
  | 'unseated'
  | 'drawn'
  | 'alternate'
  | 'tied'
  | 'tiedAlternate'
  | 'struck'
  | 'outranked'
  | 'notElected'
  | 'fewPeople'
  | 'littleArea'
  | 'fewOfBoth';

export interface Ranked {
  /** The zero-based index in the published candidate list. */
  readonly position: number;
  readonly name: string;
  readonly votes: Schema<'Votes'>;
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

  const { people, area } = reading.approvals[position]?.standing ?? {};
  if (people === 'above') return area === 'above' ? 'outranked' : 'littleArea';
  return area === 'above' ? 'fewPeople' : 'fewOfBoth';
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
        other.votes.area - one.votes.area ||
        drawOrderOf(one.name) - drawOrderOf(other.name),
    );

  return sorted.map((candidate) => {
    if (struck.includes(candidate.position)) return { ...candidate, standing: 'struck', rank: undefined };
    const rank =
      1 +
      sorted.findIndex(({ votes }) => votes.people === candidate.votes.people && votes.area === candidate.votes.area);
    return { ...candidate, standing: getCandidateStatus(readings, candidate.position, candidate.name, lot), rank };
  });
}
