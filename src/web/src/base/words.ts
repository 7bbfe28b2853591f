/** Loading and error labels shared by all pages. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

export const COMMON_TEXTS = {
  waiting: bilingual('正在读取…', 'Loading…'),
  again: bilingual('再试一次', 'Try again'),
  helpNumber: bilingual('求助时请报这个编号：', 'If you ask for help, quote: '),
} satisfies Record<string, Bilingual>;

// The files in eslint.older.txt import this name.
export { COMMON_TEXTS as W };
