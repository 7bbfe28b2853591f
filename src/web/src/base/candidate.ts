import { said } from '../audit/said.ts';

/** What a package, which needs a building for each candidate, has where the roll names none. */
const NO_BUILDING = said('本小区', 'this community').zh;

/** A candidate's building, with the flat if that tells namesakes apart; empty if the roll names none. */
export const buildingOf = ({ building }: { readonly building: string }): string =>
  building === NO_BUILDING ? '' : building;
