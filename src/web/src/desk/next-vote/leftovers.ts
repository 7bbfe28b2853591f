/** What a template or the last vote has left in a poll, and somebody has to change. */
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { CONVENERS } from '../../base/conveners.ts';

/** How a gap begins. The service publishes no text that has it. */
export const GAP_START = said('【请填写：', '[to fill in: ').zh;

/** The names of the gaps that are still in a text, each once. */
export const findGaps = (text: string): string[] => [
  ...new Set(
    text
      .split(GAP_START)
      .slice(1)
      .map((rest) => rest.replace(/[\u3011\n"][^]*/, '')),
  ),
];

export const findPollGaps = ({ title, text, items }: Schema<'Poll'>): string[] =>
  findGaps(JSON.stringify([title, text, items]));

export const hasGap = (poll: Schema<'Poll'>): boolean => findPollGaps(poll).length > 0;

/** Whether the contact is still that of the preparatory group, though another body convenes. */
export const namesPreparatoryGroup = ({
  convener,
  contact,
}: {
  readonly convener: string;
  readonly contact?: unknown;
}): boolean =>
  convener !== 'preparatory_group' && JSON.stringify(contact ?? {}).includes(CONVENERS.preparatory_group.zh);
