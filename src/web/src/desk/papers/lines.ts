/** Names the lines of a tally sheet. */
import { said, type Said } from '../../audit/said.ts';
import { listQuestions, type Item } from './tally.ts';
import { ANSWERS, T } from './words.ts';

interface Line {
  /** The JSON pointer that the API uses for this line, such as `/0/options/1`. */
  readonly pointer: string;
  readonly title: string;
  readonly name: Said;
}

/** Lists the lines that the API's `differences` point into. */
export function listDifferingLines(items: readonly Item[], differences: readonly string[]): Line[] {
  const lines = items.flatMap(listQuestions).flatMap(({ title, names }, index) => {
    const answers = names?.map((name) => said(name, name)) ?? ANSWERS;
    const line = (key: string, name: Said): Line => ({ pointer: `/${index}/${key}`, title, name });
    return [
      line('valid', T.validPapers),
      line('blank', T.blank),
      line('invalid', T.invalid),
      ...answers.map((name, answer) => line(`options/${answer}`, name)),
    ];
  });

  return lines.filter(({ pointer }) => differences.some((difference) => `${difference}/`.startsWith(`${pointer}/`)));
}
