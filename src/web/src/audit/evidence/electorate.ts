/** Checks that the electorate is valid and matches the owner details recorded with each response. */
import { equals, ZERO } from '../outcome/weight.ts';
import type { ConsultationEvidence } from './audit.ts';
import { matchesResponse, nameFlat } from './count.ts';
import type { Electorate, Line, Opening } from './list.ts';
import { indexScope } from './opening.ts';

const areDistinct = (items: readonly string[]): boolean => new Set(items).size === items.length;

export function isPossibleElectorate({ voters, hasRoll, others }: Electorate, opening: Opening): boolean {
  const flats = voters.flatMap(({ units }) => units);
  // Two developers can appear twice under one key: once for their unsold flats and once for a flat they own jointly.
  const soleOwners = voters.filter(({ holders }) => holders.length <= 1);

  return (
    (opening.purpose === 'petition' || (hasRoll && equals(others, ZERO))) &&
    voters.every(({ area, units }) => area > 0 && (!hasRoll || units.length > 0)) &&
    flats.every(indexScope(opening)) &&
    areDistinct(flats.map(nameFlat)) &&
    areDistinct(soleOwners.map(({ key }) => key)) &&
    areDistinct(soleOwners.flatMap(({ holders }) => holders))
  );
}

/** A response's owner details may differ from the electorate only if the roll changed during the consultation. */
export function agreesWithResponses(electorate: Electorate, list: ConsultationEvidence): boolean {
  if (list.opening.purpose !== 'petition') {
    return list.disclosure?.electorate.rollVersions !== 0 || hasEverySigner(electorate, list);
  }

  const signers = new Set(list.lines?.map(({ voter }) => voter));
  if (!electorate.voters.every(({ key }) => signers.has(key))) return false;
  return electorate.hasRoll ? hasEverySigner(electorate, list) : list.conduct?.changedVoters === 0;
}

function hasEverySigner({ voters }: Electorate, { lines = [], end }: ConsultationEvidence): boolean {
  const byFlats = new Map(voters.map((voter) => [JSON.stringify(voter.units), voter]));
  const hasSigner = (line: Line): boolean => {
    const voter = byFlats.get(JSON.stringify(line.units));
    if (voter?.key !== line.voter || !matchesResponse(voter, line)) return false;
    // A withdrawal from a petition has no holders.
    return line.holders.length === 0 || JSON.stringify(line.holders) === JSON.stringify(voter.holders);
  };

  // Skip responses that predate signing, because those releases used the latest roll even after the deadline.
  return lines.slice(end.joined).every(hasSigner);
}
