/** Combines a signed tally with the doubts and rulings that affect it. Pages must not name winners without this. */
import type { Schema } from '../../base/query.ts';
import { bilingual } from '../../i18n/text.ts';
import type { Decided, Result } from './shape.ts';
import { electedOf, outcomeOf, verdictOf, type Outcome, type Verdict } from './verdict.ts';

type Lot = Pick<Schema<'TieLot'>, 'settled'> | null;

export interface CurrentItem {
  readonly item: Decided;
  readonly outcome: Outcome;
  /** The winners of an election. Empty if it was annulled. */
  readonly elected: readonly string[];
}

const AWAITING: Readonly<Record<NonNullable<Result['awaiting']>, Verdict>> = {
  ruling: {
    tone: 'warn',
    headline: bilingual('结果有疑问，暂不生效', 'The result is in doubt and on hold'),
    detail: bilingual(
      '下面的结果可能会变。要等两位工作人员作出处理决定。',
      'The result below may change. Two staff members must rule on it first.',
    ),
  },
  recount: {
    tone: 'warn',
    headline: bilingual('正在重新计票，结果未定', 'A recount is under way'),
    detail: bilingual(
      '下面是原来的结果，重新计票以后可能会变。',
      'The result below is from the first count and may change.',
    ),
  },
};

export function listCurrentItems({ certified, annulled }: Result, lot: Lot): CurrentItem[] {
  return certified.items.map((item, index) => {
    const outcome = outcomeOf(item, lot);
    if (annulled.includes(index)) return { item, outcome: { ...outcome, verdict: 'annulled' }, elected: [] };

    return { item, outcome, elected: item.type === 'committee' ? electedOf(item, lot) : [] };
  });
}

export function summarizeResult(result: Result, lot: Lot): Verdict {
  if (result.awaiting) return AWAITING[result.awaiting];

  const outcomes = listCurrentItems(result, lot).map(({ outcome }) => outcome);
  const hasUnconfirmedOrder = result.rulings.some(({ state }) => state === 'proposed');
  return verdictOf(outcomes, result.disclosure.could_change || hasUnconfirmedOrder);
}

/** Whether any item still in force has its figures from a finished recount. */
export const wasRecounted = ({ annulled, awaiting, certified, rulings }: Result): boolean =>
  annulled.length < certified.items.length &&
  awaiting !== 'recount' &&
  rulings.some(({ kind, state }) => kind === 'recount' && state === 'confirmed');
