import { bilingual } from '../i18n/text.ts';

/** The label for a poll that never opened and whose voting period has passed (`never_began`). */
export const NEVER_BEGAN = bilingual('过期未举行', 'Never opened');
