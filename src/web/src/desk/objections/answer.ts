/** The form for answering an objection: its fields, validation and request body. */
import type { FieldProblem } from '../../base/api.ts';
import type { RowOf, Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { T } from './words.ts';

export type Objection = RowOf<'/api/v1/communities/{community}/polls/{poll}/objections'>;

export interface AnswerFields {
  decision: 'upheld' | 'partly' | 'rejected' | '';
  summary: string;
  answer: string;
  people: string;
  area: string;
}

export const DECISIONS = ['upheld', 'partly', 'rejected'] as const;

/** Returns the initial form values, prefilled with the published answer if there is one. */
export function toAnswerFields({ answer: published }: Objection): AnswerFields {
  const { people = '', area_centi_m2: area } = published?.disputed ?? {};
  return {
    decision: DECISIONS.find((decision) => decision === published?.decision) ?? '',
    summary: published?.summary ?? '',
    answer: published?.text ?? '',
    people: String(people),
    area: area === undefined ? '' : String(area / 100),
  };
}

/** Parses an area into hundredths of a square metre, so `89.56` becomes 8956. Returns `undefined` if it is invalid. */
export function parseArea(text: string): number | undefined {
  const [, whole = '', decimals = ''] = /^(\d{1,9})(?:\.(\d{1,2}))?$/.exec(text.trim()) ?? [];
  return whole === '' ? undefined : Number(whole + decimals.padEnd(2, '0'));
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
    text.trim() === '' ? [{ pointer: `/${field}`, detail: say(T.missing) }] : [],
  );

/** Lists the missing or invalid fields of an answer. */
export function validateAnswer(fields: AnswerFields, late: boolean): readonly FieldProblem[] {
  const problems: FieldProblem[] = [];
  const add = (field: string, detail: string): void => void problems.push({ pointer: `/${field}`, detail });

  if (!fields.decision) add('decision', say(T.choose));
  problems.push(...findEmptyTexts({ summary: fields.summary, answer: fields.answer }));
  if (late && !/^\d{1,6}$/.test(fields.people.trim())) add('disputed/people', say(T.whole));
  if (late && parseArea(fields.area) === undefined) add('disputed/area_centi_m2', say(T.decimal));
  return problems;
}

export const toAnswer = (fields: AnswerFields, late: boolean): Schema<'NewAnswer'> => ({
  decision: fields.decision,
  summary: fields.summary.trim(),
  answer: fields.answer.trim(),
  ...(late && { disputed: { people: Number(fields.people), area_centi_m2: parseArea(fields.area) ?? 0 } }),
});
