/** What is written about an objection, as the page holds it; and as the service takes it. */
import type { FieldProblem } from '../../base/api.ts';
import type { RowOf, Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { namesFlat } from './flat.ts';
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
    for (let number = Number(first); number <= Number(last); number += 1) if (numbers.add(number).size > MAX_NUMBERS) return undefined;
  }
  return [...numbers];
}

/** Which of these texts, by field, are empty or would publish the objector's name, phone or flat. */
export function findTextFaults(texts: Readonly<Record<string, string>>, secrets: readonly string[], flat: string): FieldProblem[] {
  const found: FieldProblem[] = [];
  for (const [field, text] of Object.entries(texts)) {
    const add = (detail: string): void => void found.push({ pointer: `/${field}`, detail });
    if (text.trim() === '') add(say(T.missing));
    // Two characters at least: a single one is in many words.
    else if (secrets.some((secret) => secret.length > 1 && text.includes(secret))) add(say(T.named));
    else if (namesFlat(text, flat)) add(say(T.flatNamed));
  }
  return found;
}

/** Everything that is missing or must not be published, by field. */
export function faults(own: Written, late: boolean, secrets: readonly string[], flat: string): readonly FieldProblem[] {
  const found: FieldProblem[] = [];
  const add = (field: string, detail: string): void => void found.push({ pointer: `/${field}`, detail });
  if (!own.decision) add('decision', say(T.choose));
  found.push(...findTextFaults({ summary: own.summary, answer: own.answer }, secrets, flat));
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
