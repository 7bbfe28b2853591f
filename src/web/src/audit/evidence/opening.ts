/** Checks a consultation's opening against its wording, and derives the labels and scope used by other checks. */
import { labelExtent } from '../record/agenda.ts';
import type { Flat, Opening, Wording } from './list.ts';

export const VOTE_OPTIONS: readonly string[] = ['同意', '反对', '弃权'];
export const SEVERAL = '（可多选）';
const TITLE_TAKEN_DOWN = '（标题已撤下）';
const MAX_NAMED_PARTS = 3;

/** The title and questions quoted in a consultation's table and posted result. */
export type Labels = Pick<Wording, 'title' | 'questions'>;

function fitsPurpose({ purpose, questions, extent }: Opening): boolean {
  switch (purpose) {
    case 'signed_vote':
      return questions.length === 1 && questions.every(({ options, allowsSeveral }) => options === 3 && !allowsSeveral);
    case 'opinion':
      return questions.length > 0 && questions.every(({ options }) => options >= 2);
    case 'comments':
      return questions.length === 0;
    case 'petition':
      return questions.length === 0 && extent.length === 0;
  }
}

function fitsWording(opening: Opening, { title, questions }: Wording): boolean {
  // The labels matter because the first option always counts as approval.
  const isMotion = questions.every(
    ({ text, options }) => text === title && options.every((option, index) => option === VOTE_OPTIONS[index]),
  );
  return (
    questions.length === opening.questions.length &&
    questions.every(({ options }, index) => options.length === opening.questions[index]?.options) &&
    (opening.purpose !== 'signed_vote' || isMotion)
  );
}

export const isPossibleOpening = (opening: Opening, wording: Wording | undefined): boolean =>
  fitsPurpose(opening) &&
  (opening.subject !== undefined) === (opening.purpose === 'signed_vote') &&
  opening.opensAt < opening.closesAt &&
  (!wording || fitsWording(opening, wording));

/**
 * Returns the labels used if the consultation ended while its title was taken down. Validate the number of options
 * first, since a forged opening can declare any number.
 */
export function listPlaceholders({ purpose, questions }: Opening): Labels {
  const title = TITLE_TAKEN_DOWN;
  if (purpose === 'signed_vote') return { title, questions: [{ text: title, options: [...VOTE_OPTIONS] }] };

  const numbered = questions.map(({ options }, index) => ({
    text: `问题 ${index + 1}`,
    options: Array.from({ length: options }, (_, option) => `选项 ${option + 1}`),
  }));
  return { title, questions: numbered };
}

export const labelQuestions = ({ questions }: Labels, opening: Opening): string[] =>
  questions.map(({ text }, index) => (opening.questions[index]?.allowsSeveral ? text + SEVERAL : text));

export function labelScope({ extent }: Opening): string {
  const named = labelExtent(extent.slice(0, MAX_NAMED_PARTS));
  return extent.length > MAX_NAMED_PARTS ? `${named}等 ${extent.length} 处` : named;
}

/** Returns a function that checks in constant time whether a flat is in scope. */
export function indexScope({ extent }: Opening): (flat: Flat) => boolean {
  const toKey = (building: string, stair?: string): string => JSON.stringify([building, stair]);
  const parts = new Set(extent.map(({ building, stair }) => toKey(building, stair)));
  return ({ building, stair }) => parts.size === 0 || parts.has(toKey(building)) || parts.has(toKey(building, stair));
}
