/** Choosing the extent of a poll among the stairs of the roll. */
import type { Schema } from '../../base/asked.ts';
import { covers, type Part } from '../../base/extent.ts';
import { findBuildingKeys, toBuildingKey } from '../../base/spelling.ts';

export type Stair = Schema<'RollStair'>;

/** Who owns flats in several of these stairs is one person. */
export const weigh = (stairs: readonly Stair[]): { people: number; area: number } => ({
  people: new Set(stairs.flatMap(({ voters }) => voters)).size,
  area: stairs.reduce((sum, stair) => sum + stair.area_centi_m2, 0),
});

/** Unlike a poll's, an empty choice has nothing in it. */
export const isChosen = (extent: readonly Part[], stair: Stair): boolean => extent.length > 0 && covers(extent, stair);

/** The stairs by building. One without a name cannot be named in an extent. */
export function groupByBuilding(stairs: readonly Stair[]): [string, Stair[]][] {
  const buildings = new Map<string, Stair[]>();
  for (const stair of stairs)
    if (stair.building) buildings.set(stair.building, [...(buildings.get(stair.building) ?? []), stair]);
  return [...buildings];
}

/** Whether a part of the estate could decide alone. Without a roll that is not known, and so assumed. */
export const hasParts = (stairs: readonly Stair[]): boolean =>
  stairs.length === 0 || (stairs.length > 1 && groupByBuilding(stairs).length > 0);

/**
 * Takes `changed` in or out. The extent is in the order of the roll, and names a building with all its stairs as a
 * whole.
 */
export function choose(
  stairs: readonly Stair[],
  extent: readonly Part[],
  changed: readonly Stair[],
  isIn: boolean,
): Part[] {
  return groupByBuilding(stairs).flatMap(([building, all]): Part[] => {
    const chosen = all.filter((stair) => (changed.includes(stair) ? isIn : isChosen(extent, stair)));
    return chosen.length === all.length
      ? [{ building }]
      : chosen.filter(({ stair }) => stair).map(({ stair }) => ({ building, stair }));
  });
}

/** These bind every owner, so no part decides them alone. */
export const needsWholeEstate = (subject: string): boolean =>
  ['committee', 'recall', 'property_company', 'rules_of_procedure', 'management_rules'].includes(subject);

/** The buildings of the roll that a text names, however it writes them: 3栋, 三号楼, 3#. */
export function findNamedBuildings(stairs: readonly Stair[], text: string): Part[] {
  const numbers = findBuildingKeys(text);
  return groupByBuilding(stairs).flatMap(([building]) => {
    const number = /^[0-9a-z]+/.exec(toBuildingKey(building))?.[0];
    return (number === undefined ? text.includes(building) : numbers.includes(number)) ? [{ building }] : [];
  });
}
