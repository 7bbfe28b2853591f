/**
 * Classifies an item's signed sentences by position. Matching their text is unsafe, as it includes the item's title.
 */
import type { Bilingual } from '../../i18n/text.ts';
import type { Decided } from './shape.ts';

/** Every result starts with one sentence about turnout and one about the outcome. */
const OPENING_SENTENCES = 2;

/** The number of sentences about single candidates or offers. */
function countOptionSentences(item: Decided): number {
  if (item.type === 'matter') return 0;
  if (item.type === 'committee') return item.options.length;

  const { took_part: tookPart, approvals } = item.readings.by_rule;
  return tookPart.people === 0 ? 0 : approvals.length;
}

/**
 * Separates the result from the count under the other rule for blank and invalid ballots. If only part of the community
 * voted, the result starts with an additional sentence that says so.
 */
export function splitSentences(item: Decided, hasExtent: boolean): { result: Bilingual[]; comparison: Bilingual[] } {
  const length = (hasExtent ? 1 : 0) + OPENING_SENTENCES + countOptionSentences(item);
  return { result: item.sentences.slice(0, length), comparison: item.sentences.slice(length) };
}
