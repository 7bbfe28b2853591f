/** Loading and error labels shared by all pages. */
import { said, type Said } from '../audit/said.ts';

export const W = {
  waiting: said('正在读取…', 'Loading…'),
  again: said('再试一次', 'Try again'),
  helpNumber: said('求助时请报这个编号：', 'If you ask for help, quote: '),
} satisfies Record<string, Said>;
