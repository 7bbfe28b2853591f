/** What a template or the last vote has left in a poll, and somebody has to change. */
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { CONVENERS } from '../../base/conveners.ts';

/** How a gap begins. The service publishes no text that has it. */
export const GAP_START = said('【请填写：', '[to fill in: ').zh;

export const hasGap = ({ title, text, items }: Schema<'Poll'>): boolean => JSON.stringify([title, text, items]).includes(GAP_START);

/** Whether the contact is still that of the preparatory group, though another body convenes. */
export const namesPreparatoryGroup = ({ convener, contact }: Schema<'Poll'>): boolean =>
  convener !== 'preparatory_group' && JSON.stringify(contact ?? {}).includes(CONVENERS.preparatory_group.zh);
