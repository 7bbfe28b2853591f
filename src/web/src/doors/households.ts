/** The doors of a named list. A phone knows who has taken part, and forgets what they said once it is sent. */
import type { paths } from '../api/types.ts';
import type { RowOf } from '../base/asked.ts';

export type Household = RowOf<'/api/v1/communities/{community}/lists/{list}/households'>;
export type DoorLine =
  paths['/api/v1/communities/{community}/lists/{list}/lines']['post']['requestBody']['content']['application/json'];

/** The households as they will be once the service has these lines. */
export function applyLines(households: readonly Household[], lines: readonly DoorLine[]): Household[] {
  const lastLines = new Map(lines.map((line) => [line.voter, line]));
  return households.map((household) => {
    const line = lastLines.get(household.voter);
    return line ? { ...household, answered: !line.withdraw } : household;
  });
}

export const countSilent = (households: readonly Household[]): number =>
  households.filter(({ answered }) => !answered).length;
