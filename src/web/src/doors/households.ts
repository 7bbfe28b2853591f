/** The households in a consultation. The phone tracks who has responded, but deletes their answers after upload. */
import type { paths } from '../api/types.ts';
import type { RowOf } from '../base/query.ts';

export type Household = RowOf<'/api/v1/communities/{community}/lists/{list}/households'>;
export type DoorResponse =
  paths['/api/v1/communities/{community}/lists/{list}/lines']['post']['requestBody']['content']['application/json'];

/** Returns the households as they will be once the pending responses have been uploaded. */
export function applyResponses(households: readonly Household[], lines: readonly DoorResponse[]): Household[] {
  const latestResponses = new Map(lines.map((line) => [line.voter, line]));
  return households.map((household) => {
    const line = latestResponses.get(household.voter);
    return line ? { ...household, answered: !line.withdraw } : household;
  });
}

export const countUnanswered = (households: readonly Household[]): number =>
  households.filter(({ answered }) => !answered).length;
