import { said } from '../audit/said.ts';

/** The label for a poll that never opened and whose voting period has passed (`never_began`). */
export const NEVER_BEGAN = said('过期未举行', 'Never opened');
