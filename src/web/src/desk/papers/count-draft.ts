/** A teller's count in progress. It is kept after submission so that a mismatch can be fixed without retyping. */
import { useDraft, type Draft } from '../draft.ts';
import { session } from '../session.ts';
import type { Paper } from './tally.ts';

export interface CountFields {
  piles: Record<string, string>;
  how: 'papers' | 'totals' | '';
  papers: readonly Paper[];
  /** Manually entered totals, keyed by JSON pointer. */
  totals: Record<string, string>;
  /** The round in which the count was last submitted. */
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
