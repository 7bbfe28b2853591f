/** What an owner enters, on their own phone or on a canvasser's. */
import type { Said } from '../../audit/said.ts';
import type { Line, NamedList } from './list.ts';
import { T } from './words.ts';

/** The longest comment that the service takes, in characters. */
export const MAX_COMMENT_LENGTH = 1000;

/** As the fields hold it: numbers are texts, and empty where nothing is chosen. */
export interface Entry {
  choices: string[];
  paragraph: string;
  text: string;
}

type Content = Pick<NamedList, 'purpose' | 'questions'>;

export const createEntry = ({ questions }: Content, line?: Line): Entry => ({
  choices: questions.map((_, question) => String(line?.answers[question] ?? '')),
  paragraph: '',
  text: line?.comment?.text ?? '',
});

/** Why an entry cannot be sent yet. */
export function checkEntry({ purpose }: Content, { choices, text }: Entry): Said | undefined {
  const { length } = [...text.trim()];
  if (length > MAX_COMMENT_LENGTH) return T.tooLong;
  if (purpose === 'comments') return length === 0 ? T.writeComment : undefined;
  // Whoever finds no option of a survey fitting can answer in words alone.
  const hasAnswer = choices.some((choice) => choice !== '') || (purpose === 'opinion' && length > 0);
  return hasAnswer ? undefined : T.chooseOne;
}

export function toLine({ choices, paragraph, text }: Entry): { answers: (number | null)[]; comment?: { paragraph?: number; text: string } } {
  const comment = { ...(paragraph && { paragraph: Number(paragraph) }), text: text.trim() };
  return { answers: choices.map((choice) => (choice === '' ? null : Number(choice))), ...(comment.text && { comment }) };
}
