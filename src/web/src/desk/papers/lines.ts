/** The lines of a tally sheet. */
import { said, type Said } from '../../audit/said.ts';
import { listQuestions, type Counted, type Item, type Weight } from './tally.ts';
import { ANSWERS, T } from './words.ts';

interface Line {
  /** The JSON pointer that the API uses for this line in mismatches and errors, such as `/0/options/1`. */
  readonly pointer: string;
  readonly name: Said;
  readonly weight: Weight;
}

/** Lists the lines for each question: the valid, blank and invalid totals, followed by the options. */
export function listTallyRows(items: readonly Item[], totals: readonly Counted[]): { title: string; lines: Line[] }[] {
  const questions = items.flatMap(listQuestions);
  return totals.map(({ valid, blank, invalid, options }, index) => {
    const { title = '', names } = questions[index] ?? {};
    const answers = names?.map((name) => said(name, name)) ?? ANSWERS;
    const line = (key: string, name: Said, weight: Weight): Line => ({ pointer: `/${index}/${key}`, name, weight });
    const optionLines = options.map((weight, answer) =>
      line(`options/${answer}`, answers[answer] ?? T.invalid, weight),
    );

    return {
      title,
      lines: [
        line('valid', T.validPapers, valid),
        line('blank', T.blank, blank),
        line('invalid', T.invalid, invalid),
        ...optionLines,
      ],
    };
  });
}
