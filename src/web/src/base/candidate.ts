import { chineseOnly } from '../i18n/text.ts';

/** The placeholder used when the roll has no building, because an election package needs one for each candidate. */
const NO_BUILDING = chineseOnly('本小区');

/** Returns a candidate's building (with the flat, to distinguish namesakes), or an empty string if there is none. */
export const buildingOf = ({ building }: { readonly building: string }): string =>
  building === NO_BUILDING ? '' : building;
