/**
 * What a teller has counted so far. It stays after handing in, so that a difference is corrected and not typed anew.
 */
import { useDraft, type Draft } from '../draft.ts';
import { session } from '../session.ts';
import type { Paper } from './tally.ts';

export interface CountFields {
  piles: Record<string, string>;
  how: 'papers' | 'totals' | '';
  papers: readonly Paper[];
  /** By JSON pointer. */
  totals: Record<string, string>;
  /** The round in which it was handed in last. */
  round: number;
}

export const useCountDraft = (poll: string): Draft<CountFields> =>
  useDraft<CountFields>(`count/${poll}/${session.me?.id}`, {
    piles: {},
    how: 'papers',
    papers: [],
    totals: {},
    round: 0,
  });
