/** An owner's response to a consultation while it is being entered, on their own phone or on a canvasser's. */
import type { Bilingual } from '../../i18n/text.ts';
import type { RecordedResponse, NamedList } from './list.ts';
import { TEXTS } from './words.ts';

/** The longest comment that the service accepts, in characters. */
export const MAX_COMMENT_LENGTH = 1000;

/**
 * The selected options' indexes, separated by commas. It is a string because drafts cannot restore variable-length
 * arrays.
 */
export type Choice = string;

export const toOptions = (choice: Choice): number[] => (choice === '' ? [] : choice.split(',').map(Number));

/** The values of the form fields. Numbers are strings, and are empty if nothing is chosen. */
export interface ResponseInput {
  choices: Choice[];
  paragraph: string;
  text: string;
}

type ListQuestions = Pick<NamedList, 'purpose' | 'questions'>;

export const createResponseInput = ({ questions }: ListQuestions, line?: RecordedResponse): ResponseInput => ({
  choices: questions.map((_, question) => line?.choices[question]?.join() ?? ''),
  paragraph: '',
  text: line?.comment?.text ?? '',
});

/** Returns the reason why the response cannot be sent yet, or `undefined` if it is valid. */
export function validateResponseInput(
  { purpose }: ListQuestions,
  { choices, text }: ResponseInput,
): Bilingual | undefined {
  const { length } = [...text.trim()];
  if (length > MAX_COMMENT_LENGTH) return TEXTS.tooLong;
  if (purpose === 'comments') return length === 0 ? TEXTS.writeComment : undefined;
  // In a survey, a comment alone is enough, because none of the options may fit.
  const hasAnswer = choices.some((choice) => choice !== '') || (purpose === 'opinion' && length > 0);
  return hasAnswer ? undefined : TEXTS.chooseOne;
}

export function toResponseBody({ choices, paragraph, text }: ResponseInput): {
  choices: number[][];
  comment?: { paragraph?: number; text: string };
} {
  const comment = { ...(paragraph && { paragraph: Number(paragraph) }), text: text.trim() };
  return { choices: choices.map(toOptions), ...(comment.text && { comment }) };
}
