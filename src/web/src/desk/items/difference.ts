import { CONVENERS } from '../../base/conveners.ts';
import { extentSaid } from '../../base/extent.ts';
import { isShared, money } from '../../base/money.ts';
import { t } from '../../i18n/index.ts';
import { COMPANY_DECISIONS, SHARE_BASES } from './meaning.ts';
import type { PollText, Question } from './questions.ts';
import { COMMITTEE } from './subjects.ts';
import { describeSeatCounts } from './words.ts';

const formatAmount = (fen: number | null): string => (fen === null ? '' : t(money(fen)));

function listQuestionLines(
  { subject, title, text, seats, alternates, kind, amount, annexes, comparison, companyDecision, shareBasis }: Question,
  index: number,
): string[] {
  const offers = comparison.offers.map((offer) =>
    [offer.name, ...offer.cells, formatAmount(offer.amount), ...offer.annexes.map((annex) => annex.title)]
      .join(' ')
      .trim(),
  );

  const figures =
    subject === COMMITTEE
      ? [t(describeSeatCounts(seats, alternates))]
      : kind === 'choice'
        ? [comparison.columns.join(' '), ...offers]
        : [formatAmount(amount)];
  if (subject === 'property_company') figures.push(t(COMPANY_DECISIONS[companyDecision]));
  if (isShared(subject)) figures.push(t(SHARE_BASES[shareBasis]));

  return [`${index + 1}. ${title}`, ...figures, ...text.split('\n'), ...annexes.map((annex) => annex.title)];
}

/** Converts the poll form to lines of text, so that two versions can be compared. */
export function listPollLines({ title, convener, text, extent, annexes, questions }: PollText): string[] {
  const general = [
    title,
    t(CONVENERS[convener]),
    ...text.split('\n'),
    extent.length > 0 ? t(extentSaid(extent)) : '',
    ...annexes.map((annex) => annex.title),
  ];
  return [...general, ...questions.flatMap(listQuestionLines)].filter(Boolean);
}
