/** Chooses the turnout that staff see, which includes the homes that were seen at a ballot box. */
import type { Schema } from '../../base/query.ts';
import { listSides, type Certainty, type Side } from '../../public/turnout/quorum.ts';

export type Estimate = Schema<'TurnoutEstimate'>;
export type RecordedTurnout = Schema<'Turnout'> & {
  readonly estimate?: Estimate | undefined;
  readonly area_is_rounded?: boolean | undefined;
};

export interface StaffSide extends Side {
  /** How much of `part` is on record, without the boxes. */
  readonly recorded: number;
}

export const includeBoxes = ({ took_part: recorded, entitled, estimate }: RecordedTurnout): Schema<'Turnout'> => ({
  took_part: estimate?.took_part ?? recorded,
  entitled,
});

export function findCertainty({ estimate }: Pick<RecordedTurnout, 'estimate'>): Certainty {
  if (estimate?.ticked) return 'estimate';
  return estimate?.papers_out ? 'lower_bound' : 'exact';
}

/** The server rounds the area down for staff who must not work out who has voted. */
export function listStaffSides(turnout: RecordedTurnout): StaffSide[] {
  const certainty = findCertainty(turnout);
  const areaCertainty = turnout.area_is_rounded && certainty === 'exact' ? 'lower_bound' : certainty;
  // The boxes cannot put in doubt a quorum that is already on record.
  const [hasPeople, hasArea] = listSides(turnout).map(({ isEnough }) => isEnough);
  const [byPeople] = listSides(includeBoxes(turnout), hasPeople ? 'exact' : certainty);
  const [, byArea] = listSides(includeBoxes(turnout), hasArea ? 'exact' : areaCertainty);
  if (!byPeople || !byArea) return [];

  return [
    { ...byPeople, recorded: turnout.took_part.people },
    { ...byArea, recorded: turnout.took_part.area },
  ];
}
