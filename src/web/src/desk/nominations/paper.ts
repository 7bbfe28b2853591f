/** What stands on a paper form: the form that owners fill in on the public page, and what only the staff enter. */
import type { FieldProblem } from '../../base/api.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { newAnswers, statements, toForm as toOwnersForm, type Answers } from '../../public/nominations/answers.ts';
import { T } from './form-words.ts';

export interface PaperForm extends Answers {
  /** Characters of a surname that is unusual. */
  surname: string;
}

/** A flat whose owners recommend somebody. */
export interface Recommender {
  /** On the published roll. */
  readonly number: number;
  readonly words: string;
}

/** A nomination that was just recorded. */
export interface Made extends Schema<'NominationMade'> {
  readonly name: string;
  /** Whether the nominee agreed in writing. */
  readonly agreed: boolean;
  /** Why the consent or the photo was not stored; empty if they were. */
  consentProblem: string;
  photoProblem: string;
  /** For the next change (`If-Match`). */
  version: string;
}

/** Empty, or what is known. Pledge and consent are read from the paper each time. */
export const newForm = (told?: Schema<'FormTold'>): PaperForm => ({ ...newAnswers(told), surname: '' });

/**
 * Everything that is missing, by the names that the service gives the fields. `signed`: whether the nominee signed,
 * too.
 */
export function lacksOf(own: PaperForm, signed: boolean): readonly FieldProblem[] {
  const found: FieldProblem[] = [];
  const check = (good: boolean, field: string, detail: string): void =>
    void (good || found.push({ pointer: `/${field}`, detail }));
  const { year, month } = toOwnersForm(own).birth;
  check(own.sex !== '', 'sex', say(T.choose));
  check(year >= 1900, 'birth', say(T.yearWrong));
  check(month >= 1 && month <= 12, 'birth/month', say(T.monthWrong));
  if (!signed) return found;
  check(own.resume.trim() !== '', 'resume', say(T.empty));
  for (const name of statements) check(own.statements[name] !== '', `statements/${name}`, say(T.choose));
  check(own.pledged, 'pledged', say(T.unsigned));
  check(own.publishable, 'publishable', say(T.unsigned));
  return found;
}

/** Without the nominee's signature, nothing counts as answered or agreed. */
export function toForm(own: PaperForm, signed: boolean): Schema<'NominationForm'> {
  const form = { ...toOwnersForm(own), surname: Number(own.surname) || null };
  const unanswered = Object.fromEntries(statements.map((name) => [name, null]));
  return signed ? form : { ...form, statements: unanswered, pledged: false, publishable: false };
}
