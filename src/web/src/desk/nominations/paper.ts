/** The data on a paper nomination form: the fields of the public form, plus those that only staff enter. */
import type { FieldProblem } from '../../base/api.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { newAnswers, statements, toForm as toOwnersForm, type Answers } from '../../public/nominations/answers.ts';
import { TEXTS } from './form-words.ts';

export interface PaperForm extends Answers {
  /** The number of characters in the surname. It is needed only for unusual surnames. */
  surname: string;
}

/** A nomination that was just recorded. */
export interface RecordedNomination extends Schema<'NominationMade'> {
  readonly name: string;
  /** Whether the nominee agreed in writing. */
  readonly agreed: boolean;
  /** The errors from saving the consent and the photo. Each is empty on success. */
  consentProblem: string;
  photoProblem: string;
  /** The `If-Match` value for the next update. */
  version: string;
}

/** Creates a form, optionally prefilled. The pledge and consent must always be entered again from the paper. */
export const newForm = (existing?: Schema<'SubmittedForm'>): PaperForm => ({ ...newAnswers(existing), surname: '' });

/** Lists the missing or invalid fields by their API names. A signed form has more required fields. */
export function validatePaperForm(paper: PaperForm, signed: boolean): readonly FieldProblem[] {
  const problems: FieldProblem[] = [];
  const check = (isValid: boolean, field: string, detail: string): void =>
    void (isValid || problems.push({ pointer: `/${field}`, detail }));

  const { year, month } = toOwnersForm(paper).birth;
  check(paper.sex !== '', 'sex', t(TEXTS.choose));
  check(year >= 1900, 'birth', t(TEXTS.yearWrong));
  check(month >= 1 && month <= 12, 'birth/month', t(TEXTS.monthWrong));
  if (!signed) return problems;

  check(paper.resume.trim() !== '', 'resume', t(TEXTS.empty));
  for (const name of statements) check(paper.statements[name] !== '', `statements/${name}`, t(TEXTS.choose));
  check(paper.pledged, 'pledged', t(TEXTS.unsigned));
  check(paper.publishable, 'publishable', t(TEXTS.unsigned));
  return problems;
}

export const toSignedForm = (paper: PaperForm): Schema<'NominationForm'> => ({
  ...toOwnersForm(paper),
  surname: Number(paper.surname) || null,
});

/** Builds the request body. If the nominee has not signed, the declarations and consent are left blank. */
export function toForm(paper: PaperForm, signed: boolean): Schema<'DraftNominationForm'> {
  const form = toSignedForm(paper);
  const unanswered = Object.fromEntries(statements.map((name) => [name, null]));
  return signed ? form : { ...form, statements: unanswered, pledged: false, publishable: false };
}
