/** Names the lines of a tally sheet. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { listQuestions, type Item } from './tally.ts';
import { ANSWERS, TEXTS } from './words.ts';

interface Line {
  /** The JSON pointer that the API uses for this line, such as `/0/options/1`. */
  readonly pointer: string;
  readonly title: string;
  readonly name: Bilingual;
}

/** Lists the lines that the API's `differences` point into. */
export function listDifferingLines(items: readonly Item[], differences: readonly string[]): Line[] {
  const lines = items.flatMap(listQuestions).flatMap(({ title, names }, index) => {
    const answers = names?.map((name) => bilingual(name, name)) ?? ANSWERS;
    const line = (key: string, name: Bilingual): Line => ({ pointer: `/${index}/${key}`, title, name });
    return [
      line('valid', TEXTS.validPapers),
      line('blank', TEXTS.blank),
      line('invalid', TEXTS.invalid),
      ...answers.map((name, answer) => line(`options/${answer}`, name)),
    ];
  });

  return lines.filter(({ pointer }) => differences.some((difference) => `${difference}/`.startsWith(`${pointer}/`)));
}
