import { said } from '../audit/said.ts';

/** The tag of a poll whose time for voting has passed without its opening (`never_began`). */
export const NEVER_BEGAN = said('过期未举行', 'Never began');
