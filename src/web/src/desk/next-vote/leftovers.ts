/** Finds text left over from a template or the previous poll that the user still needs to change. */
import { CONVENERS } from '../../base/conveners.ts';
import type { Schema } from '../../base/query.ts';
import { chineseOnly } from '../../i18n/text.ts';

/** The prefix of a placeholder. The server refuses to publish text that contains it. */
export const GAP_START = chineseOnly('【请填写：');

/** Returns the distinct names of the placeholders that remain in a text. */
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

/** Whether the contact still mentions the preparatory group, although a different body is the convener. */
export const namesPreparatoryGroup = ({
  convener,
  contact,
}: {
  readonly convener: string;
  readonly contact?: unknown;
}): boolean =>
  convener !== 'preparatory_group' && JSON.stringify(contact ?? {}).includes(CONVENERS.preparatory_group.zh);
