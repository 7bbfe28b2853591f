/** `turnout.json` in a record of version 4: people by channel, and the areas from which any range follows. */
import type { Json, Reader } from '../../../crypto/json.ts';
import type { CredentialList } from '../../election/credentials.ts';
import { readInHeadCounts, showInEdition, withUnitAreas } from '../../head-counts.ts';
import { readCanonical, wholeNumber } from '../../json.ts';
import { sortAreas, toAreaBounds, totalOf } from '../../outcome/area-bounds.ts';
import { readWeight, writeWeight, type Weight } from '../../outcome/weight.ts';
import { sameParticipation, type Participation } from '../annex.ts';
import { counting, type History } from '../log.ts';
import type { MaskedRoll } from '../roll.ts';

export interface PublicTurnout {
  /** The roll and the turnout have their real areas. In each channel, every voter has an area of 1. */
  readonly participation: Participation;
  /** The participants' areas, in ascending order. */
  readonly areas: readonly bigint[];
}

const readHeadCount = (reader: Reader): Weight => readInHeadCounts(reader.json(), readWeight);

export const readPublicTurnout = (bytes: Uint8Array): PublicTurnout =>
  readCanonical(bytes, (reader) => {
    const fields = reader.fields(['areas', 'assisted', 'electronic', 'entitled', 'paper', 'took_part']);
    return {
      participation: {
        entitled: readWeight(fields.entitled),
        tookPart: readWeight(fields.took_part),
        electronic: readHeadCount(fields.electronic),
        paper: readHeadCount(fields.paper),
        assisted: readHeadCount(fields.assisted),
      },
      areas: fields.areas.list((area) => BigInt(wholeNumber(area))),
    };
  });

export const writeHeadCount = (weight: Weight): Json => showInEdition('public', writeWeight(weight));

export const writePublicParticipation = ({ entitled, tookPart, electronic, paper, assisted }: Participation): Json => ({
  entitled: writeWeight(entitled),
  took_part: writeWeight(tookPart),
  electronic: writeHeadCount(electronic),
  paper: writeHeadCount(paper),
  assisted: writeHeadCount(assisted),
});

/** Computes the turnout from a full record. */
export function toPublicTurnout(exact: Participation, history: History, list: CredentialList): PublicTurnout {
  const areas = [...counting(history), ...history.papers].flatMap(
    ({ credential }) => list.find(credential)?.weight ?? [],
  );
  return {
    participation: { ...withUnitAreas(exact), entitled: exact.entitled, tookPart: exact.tookPart },
    areas: sortAreas(areas),
  };
}

export const isSameTurnout = (one: PublicTurnout, other: PublicTurnout): boolean =>
  sameParticipation(one.participation, other.participation) && one.areas.join() === other.areas.join();

/**
 * Whether a turnout has the head counts of `counted`, and areas that different voters on the roll own. Only a full
 * record shows that they are the right voters.
 */
export function isPossibleTurnout(
  { participation, areas }: PublicTurnout,
  counted: Participation,
  roll: MaskedRoll,
): boolean {
  const listed = sortAreas(roll.voters.map(({ area }) => BigInt(area)));
  const entitled = totalOf(toAreaBounds(listed));
  const tookPart = totalOf(toAreaBounds(areas));

  let matched = 0;
  for (const area of listed) if (area === areas[matched]) matched += 1;

  return (
    sameParticipation(participation, { ...counted, entitled, tookPart }) &&
    tookPart.people === counted.tookPart.people &&
    matched === areas.length
  );
}
