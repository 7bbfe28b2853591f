/** The form for answering an objection: its fields, validation and request body. */
import type { FieldProblem } from '../../base/api.ts';
import type { RowOf, Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import type { ListedVoter } from '../parts/listed-voter.ts';
import { TEXTS } from './words.ts';

export type Objection = RowOf<'/api/v1/communities/{community}/polls/{poll}/objections'>;

/** How an upheld objection affects the votes. `unchanged` keeps what an earlier answer found. */
export type Finding = 'miscount' | 'voters' | 'none' | 'unchanged';

export interface AnswerFields {
  decision: 'upheld' | 'partly' | 'rejected' | '';
  summary: string;
  answer: string;
  finding: Finding | '';
  voters: readonly ListedVoter[];
}

export const DECISIONS = ['upheld', 'partly', 'rejected'] as const;

export const upholds = (decision: string | undefined): boolean => decision === 'upheld' || decision === 'partly';

/** Returns the initial form values, prefilled with the published answer if there is one. */
export function toAnswerFields({ answer: published }: Objection): AnswerFields {
  return {
    decision: DECISIONS.find((decision) => decision === published?.decision) ?? '',
    summary: published?.summary ?? '',
    answer: published?.text ?? '',
    finding: upholds(published?.decision) ? 'unchanged' : '',
    voters: [],
  };
}

/** The maximum number of objections that can be answered in one request. */
const MAX_NUMBERS = 1000;

/** Parses a list such as `5-7，10` into 5, 6, 7 and 10. Returns `undefined` if it is malformed or too long. */
export function parseNumbers(text: string): number[] | undefined {
  const ranges = text
    .normalize('NFKC')
    .replace(/[第号]/g, '')
    .replace(/\s*[-~–—到至]+\s*/g, '-')
    .split(/[\s,、;]+/)
    .filter(Boolean);

  const numbers = new Set<number>();
  for (const range of ranges) {
    const [, first, last = first] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(range) ?? [];
    if (!(Number(first) <= Number(last))) return undefined;

    for (let number = Number(first); number <= Number(last); number += 1)
      if (numbers.add(number).size > MAX_NUMBERS) return undefined;
  }
  return [...numbers];
}

/**
 * Returns an error for each empty text. The server checks separately whether a text would reveal the objector's name,
 * phone number or flat.
 */
export const findEmptyTexts = (texts: Readonly<Record<string, string>>): FieldProblem[] =>
  Object.entries(texts).flatMap(([field, text]) =>
    text.trim() === '' ? [{ pointer: `/${field}`, detail: t(TEXTS.missing) }] : [],
  );

/** Lists the missing or invalid fields of an answer. */
export function validateAnswer(fields: AnswerFields, late: boolean): readonly FieldProblem[] {
  const problems: FieldProblem[] = [];
  const add = (field: string, detail: string): void => void problems.push({ pointer: `/${field}`, detail });

  if (!fields.decision) add('decision', t(TEXTS.choose));
  problems.push(...findEmptyTexts({ summary: fields.summary, answer: fields.answer }));
  if (!late || !upholds(fields.decision)) return problems;

  if (!fields.finding) add('miscount', t(TEXTS.choose));
  if (fields.finding === 'voters' && fields.voters.length === 0) add('voters', t(TEXTS.noVoters));
  return problems;
}

function toFinding({ finding, voters }: AnswerFields): Pick<Schema<'NewAnswer'>, 'miscount' | 'voters'> {
  if (finding === 'unchanged') return {};
  return { miscount: finding === 'miscount', voters: finding === 'voters' ? voters.map(({ number }) => number) : [] };
}

export const toAnswer = (fields: AnswerFields, late: boolean): Schema<'NewAnswer'> => ({
  decision: fields.decision,
  summary: fields.summary.trim(),
  answer: fields.answer.trim(),
  ...(late && upholds(fields.decision) && toFinding(fields)),
});
