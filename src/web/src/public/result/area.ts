/**
 * Works out what a result says about the area behind an answer. The full edition has the exact figure. The public one
 * has the range that the head count implies, which the verdict often narrows to one side of the threshold.
 */
import type { Schema } from '../../base/query.ts';
import { overHalf, threeQuarters } from './majority.ts';
import type { Decided } from './shape.ts';

export interface Range {
  readonly least: number;
  readonly most: number;
}

export interface AreaVote {
  /** Absent from the public edition. */
  readonly exact: { readonly part: number; readonly whole: number } | undefined;
  /** The share of the participants' area, from 0 to 1. */
  readonly share: Range;
  /** The share that a majority needs. Abstentions have none. */
  readonly mark: number | undefined;
  /** A public result leaves this open if the head count has already decided, and the range spans the mark. */
  readonly majority: 'reached' | 'missed' | 'unknown';
}

const SPECIAL = 3 / 4;
const ORDINARY = 1 / 2;

const divide = (part: number, whole: number): number => (whole > 0 ? Math.min(1, part / whole) : 0);

function findRange({ area, area_range: range }: Schema<'Tally'>): Range {
  return range ?? { least: area ?? 0, most: area ?? 0 };
}

/** The share that an answer needs, and whether it has both majorities. Abstentions and objections need none. */
function findApproval(item: Decided, position: number): { mark: number; carried: boolean | undefined } | undefined {
  if (item.type === 'committee') return { mark: ORDINARY, carried: item.readings.by_rule.approvals[position]?.carried };

  const mark = item.majority === 'special' ? SPECIAL : ORDINARY;
  if (item.type === 'matter')
    return item.options[position]?.name === 'favour'
      ? { mark, carried: item.readings.by_rule.approval.carried }
      : undefined;

  const { approvals, verdict } = item.readings.by_rule;
  if (position < approvals.length) return { mark, carried: approvals[position]?.carried };
  if (position > approvals.length) return undefined;

  // Rejecting all offers needs only a simple majority, even if accepting one needs three quarters.
  return { mark: ORDINARY, carried: verdict === 'too_few_took_part' ? undefined : verdict === 'rejected' };
}

export function measureArea(item: Decided, position: number): AreaVote {
  const votes = item.options[position]?.both ?? { people: 0 };
  const part = findRange(votes);
  // The turnout is a range too if it leaves out blank ballots, whose area it would give away.
  const whole = findRange(item.readings.by_rule.took_part);
  const exact = votes.area === undefined ? undefined : { part: votes.area, whole: whole.most };
  const share = { least: divide(part.least, whole.most), most: divide(part.most, whole.least) };

  const approval = findApproval(item, position);
  if (!approval) return { exact, share, mark: undefined, majority: 'unknown' };

  const { mark, carried } = approval;
  const needed = (all: number): number => Math.max(1, mark === SPECIAL ? threeQuarters(all) : overHalf(all));
  if (carried === true || part.least >= needed(whole.most))
    return { exact, share: { ...share, least: Math.max(share.least, mark) }, mark, majority: 'reached' };

  const hasPeople = votes.people >= needed(item.readings.by_rule.took_part.people);
  if ((carried === false && hasPeople) || part.most < needed(whole.least))
    return { exact, share: { ...share, most: Math.min(share.most, mark) }, mark, majority: 'missed' };

  return { exact, share, mark, majority: 'unknown' };
}

/** Rounds outwards, so that the range still holds. */
export const formatShares = ({ least, most }: Range): string => `${Math.floor(100 * least)}–${Math.ceil(100 * most)}%`;
