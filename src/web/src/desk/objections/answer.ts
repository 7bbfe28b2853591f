/** What is written about an objection, as the page holds it; and as the service takes it. */
import type { FieldProblem } from '../../base/api.ts';
import type { RowOf, Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { T } from './words.ts';

export type Objection = RowOf<'/api/v1/communities/{community}/polls/{poll}/objections'>;

export interface Written {
  decision: 'upheld' | 'partly' | 'rejected' | '';
  summary: string;
  answer: string;
  people: string;
  area: string;
}

export const DECISIONS = ['upheld', 'partly', 'rejected'] as const;

/** The fields as they begin: with the answer that is published, if there is one. */
export function written({ answer: before }: Objection): Written {
  const { people = '', area_centi_m2: area } = before?.disputed ?? {};
  return {
    decision: DECISIONS.find((own) => own === before?.decision) ?? '',
    summary: before?.summary ?? '',
    answer: before?.text ?? '',
    people: String(people),
    area: area === undefined ? '' : String(area / 100),
  };
}

/** `89.56` as 8956; nothing if it is no area. */
export function centi(text: string): number | undefined {
  const [, whole = '', part = ''] = /^(\d{1,9})(?:\.(\d{1,2}))?$/.exec(text.trim()) ?? [];
  return whole === '' ? undefined : Number(whole + part.padEnd(2, '0'));
}

/** Most objections that the service answers at once. */
const MAX_NUMBERS = 1000;

/** `5-7，10` as 5, 6, 7 and 10; nothing if that is no such list, or too long a one. */
export function parseNumbers(text: string): number[] | undefined {
  const numbers = new Set<number>();
  for (const part of text
    .normalize('NFKC')
    .replace(/[第号]/g, '')
    .replace(/\s*[-~–—到至]+\s*/g, '-')
    .split(/[\s,、;]+/)
    .filter(Boolean)) {
    const [, first, last = first] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(part) ?? [];
    if (!(Number(first) <= Number(last))) return undefined;
    for (let number = Number(first); number <= Number(last); number += 1)
      if (numbers.add(number).size > MAX_NUMBERS) return undefined;
  }
  return [...numbers];
}

/**
 * Which of these texts, by field, are empty. Whether they would publish the objector's name, phone or flat is for the
 * service to say.
 */
export const findEmptyTexts = (texts: Readonly<Record<string, string>>): FieldProblem[] =>
  Object.entries(texts).flatMap(([field, text]) =>
    text.trim() === '' ? [{ pointer: `/${field}`, detail: say(T.missing) }] : [],
  );

/** Everything that is missing, by field. */
export function faults(own: Written, late: boolean): readonly FieldProblem[] {
  const found: FieldProblem[] = [];
  const add = (field: string, detail: string): void => void found.push({ pointer: `/${field}`, detail });
  if (!own.decision) add('decision', say(T.choose));
  found.push(...findEmptyTexts({ summary: own.summary, answer: own.answer }));
  if (late && !/^\d{1,6}$/.test(own.people.trim())) add('disputed/people', say(T.whole));
  if (late && centi(own.area) === undefined) add('disputed/area_centi_m2', say(T.decimal));
  return found;
}

export const toAnswer = (own: Written, late: boolean): Schema<'NewAnswer'> => ({
  decision: own.decision,
  summary: own.summary.trim(),
  answer: own.answer.trim(),
  ...(late && { disputed: { people: Number(own.people), area_centi_m2: centi(own.area) ?? 0 } }),
});
