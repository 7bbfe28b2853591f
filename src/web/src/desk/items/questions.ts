/** The form state for a poll's questions, and its conversion to and from the API's format. */
import type { Convener } from '../../base/conveners.ts';
import type { Annex } from '../../base/annex.ts';
import type { Part } from '../../base/extent.ts';
import type { Schema } from '../../base/query.ts';
import { chineseOnly } from '../../i18n/text.ts';
import type { CompanyDecision, ShareBasis } from './meaning.ts';
import { newComparison, offersBody, padOffers, trimAnnexes, type Comparison } from './offers.ts';
import { COMMITTEE, RECALL, subjectOf, SUBJECTS } from './subjects.ts';

export interface Question {
  /** A stable key that does not change when questions are reordered. */
  readonly key: number;
  /** A key of `SUBJECTS`, or `RECALL`. Empty until the user has chosen. */
  subject: string;
  title: string;
  text: string;
  /** The scope, seats and alternates apply only to elections. */
  scope: Schema<'ElectionScope'>;
  seats: number;
  alternates: number;
  /** Applies to questions other than elections. Input for the unselected kind stays in the form but is not sent. */
  kind: 'matter' | 'choice';
  annexes: readonly Annex[];
  /** The service ignores these two unless they apply to the subject. */
  companyDecision: CompanyDecision;
  shareBasis: ShareBasis;
  /** The amount in fen, used when `kind` is `matter`. */
  amount: number | null;
  /** The offers, used when `kind` is `choice`. */
  comparison: Comparison;
}

/** The editable content of a poll. */
export interface PollText {
  convener: Convener;
  title: string;
  text: string;
  /** The poll's scope. An empty list means the whole community. */
  extent: readonly Part[];
  annexes: readonly Annex[];
  questions: Question[];
}

export const emptyPoll = (): PollText => ({
  convener: 'preparatory_group',
  title: '',
  text: '',
  extent: [],
  annexes: [],
  questions: [],
});

/** Creates a question with the default wording for its subject. */
export function newQuestion(subject: string, others: readonly Question[]): Question {
  const key = 1 + Math.max(0, ...others.map((other) => other.key));
  const wording = { title: SUBJECTS[subject]?.title ?? '', text: '' };
  return {
    key,
    subject,
    ...wording,
    scope: 'whole',
    seats: 5,
    alternates: 2,
    kind: 'matter',
    annexes: [],
    // Staff can word the question freely, and a wrong default would lead to wrong duties.
    companyDecision: 'other',
    shareBasis: 'area',
    amount: null,
    comparison: newComparison(subject),
  };
}

/** Creates a question that asks owners to choose between offers. */
export function newChoice(subject: string, others: readonly Question[]): Question {
  const question: Question = { ...newQuestion(subject, others), kind: 'choice', title: '' };
  if (subject !== 'property_company') return question;
  return { ...question, title: chineseOnly('选聘哪一家物业服务企业'), companyDecision: 'hire' };
}

/** Creates a poll with the usual agenda of a first assembly. */
export function firstAssembly(communityName: string): PollText {
  const questions: Question[] = [];
  for (const subject of [COMMITTEE, 'management_rules', 'rules_of_procedure'])
    questions.push(newQuestion(subject, questions));

  return { ...emptyPoll(), title: chineseOnly(`${communityName}首次业主大会会议`), questions };
}

export function textOf(poll: Schema<'Poll'>): PollText {
  const questions = poll.items.map((item, index): Question => {
    const { title, text } = item;
    const question = { ...newQuestion(subjectOf(item), []), key: index + 1, title, text };
    if (item.type === 'committee')
      return { ...question, scope: item.scope, seats: item.seats, alternates: item.alternates };

    question.companyDecision = item.meaning?.company_decision ?? question.companyDecision;
    question.shareBasis = item.meaning?.share_basis ?? question.shareBasis;

    const annexes = item.annexes ?? [];
    if (item.type === 'matter') return { ...question, annexes, amount: item.amount ?? null };

    const offers = item.offers.map(({ name, cells, amount = null, annexes = [] }, offerIndex) => ({
      key: offerIndex + 1,
      name,
      cells: [...cells],
      amount,
      annexes,
    }));
    return { ...question, kind: 'choice', annexes, comparison: padOffers({ columns: [...item.columns], offers }) };
  });

  return {
    convener: poll.convener,
    title: poll.title,
    text: poll.text,
    extent: poll.extent ?? [],
    annexes: poll.annexes ?? [],
    questions,
  };
}

function itemOf(question: Question): Schema<'NewItem'> {
  const { subject, kind, amount, comparison, scope, seats, alternates } = question;
  const wording = { title: question.title.trim(), text: question.text.trim() };
  if (subject === COMMITTEE) return { type: 'committee', ...wording, scope, seats, alternates };

  const common = {
    ...wording,
    subject: (subject === RECALL ? COMMITTEE : subject) as Schema<'ItemSubject'>,
    annexes: trimAnnexes(question.annexes),
    meaning: { company_decision: question.companyDecision, share_basis: question.shareBasis },
  };
  if (kind === 'matter') return { type: 'matter', ...common, ...(amount !== null && { amount }) };

  return {
    type: 'choice',
    ...common,
    columns: comparison.columns.map((column) => column.trim()),
    offers: offersBody(comparison.offers),
  };
}

/** Builds the request body. An update replaces the whole poll, so it must include everything that `textOf` reads. */
export function bodyOf({ convener, title, text, extent, annexes, questions }: PollText): Schema<'PollInput'> {
  return {
    convener,
    title: title.trim(),
    text: text.trim(),
    extent: [...extent],
    annexes: trimAnnexes(annexes),
    items: questions.map(itemOf),
  };
}
