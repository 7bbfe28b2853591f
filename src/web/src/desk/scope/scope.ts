/** Helpers for selecting a poll's scope from the stairwells on the roll. */
import { covers, type Part } from '../../base/extent.ts';
import type { Schema } from '../../base/query.ts';
import { findBuildingKeys, toBuildingKey } from '../../base/spelling.ts';

export type Stair = Schema<'RollStair'>;

/** Totals the owners and area. An owner with flats in several of the stairwells is counted once. */
export const sumVotersAndArea = (stairs: readonly Stair[]): { people: number; area: number } => ({
  people: new Set(stairs.flatMap(({ voters }) => voters)).size,
  area: stairs.reduce((sum, stair) => sum + stair.area_centi_m2, 0),
});

/** Here an empty scope selects nothing, whereas in a poll it means the whole community. */
export const isChosen = (scope: readonly Part[], stair: Stair): boolean => scope.length > 0 && covers(scope, stair);

/** Groups stairwells by building. Unnamed buildings are skipped, because a scope cannot refer to them. */
export function groupByBuilding(stairs: readonly Stair[]): [string, Stair[]][] {
  const buildings = new Map<string, Stair[]>();
  for (const stair of stairs)
    if (stair.building) buildings.set(stair.building, [...(buildings.get(stair.building) ?? []), stair]);
  return [...buildings];
}

/** Whether the community can be divided into smaller scopes. This is assumed while there is no roll. */
export const hasParts = (stairs: readonly Stair[]): boolean =>
  stairs.length === 0 || (stairs.length > 1 && groupByBuilding(stairs).length > 0);

/**
 * Adds or removes the `changed` stairwells. The result is in roll order, and lists a fully selected building as one
 * entry.
 */
export function choose(
  stairs: readonly Stair[],
  scope: readonly Part[],
  changed: readonly Stair[],
  isSelected: boolean,
): Part[] {
  return groupByBuilding(stairs).flatMap(([building, all]): Part[] => {
    const chosen = all.filter((stair) => (changed.includes(stair) ? isSelected : isChosen(scope, stair)));
    return chosen.length === all.length
      ? [{ building }]
      : chosen.filter(({ stair }) => stair).map(({ stair }) => ({ building, stair }));
  });
}

/** These subjects bind every owner, so the whole community must vote on them. */
export const requiresCommunityVote = (subject: string): boolean =>
  ['committee', 'recall', 'property_company', 'rules_of_procedure', 'management_rules'].includes(subject);

/** Finds the buildings that a text mentions, in any spelling, such as 3栋, 三号楼 or 3#. */
export function findNamedBuildings(stairs: readonly Stair[], text: string): Part[] {
  const numbers = findBuildingKeys(text);
  return groupByBuilding(stairs).flatMap(([building]) => {
    const number = /^[0-9a-z]+/.exec(toBuildingKey(building))?.[0];
    return (number === undefined ? text.includes(building) : numbers.includes(number)) ? [{ building }] : [];
  });
}
