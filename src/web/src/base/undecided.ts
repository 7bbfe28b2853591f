import { bilingual } from '../i18n/text.ts';

/**
 * The label for a poll that decided none of its items (`decided_nothing`). The usual state label, such as 生效 (in
 * effect), would suggest that it had succeeded.
 */
export const DECIDED_NOTHING = bilingual('没有形成决定', 'Nothing decided');
