/** Candidates who were struck off after the announcement stay on the ballot but cannot win a seat. */
import { said, type Said } from '../audit/said.ts';
import type { Schema } from './asked.ts';

export type Struck = Schema<'StruckShown'>;

export const CAUSES: Readonly<Record<string, Said>> = {
  withdrew: said('本人已退出', 'withdrew'),
  ineligible: said('不符合任职条件', 'may not serve'),
  died: said('已去世', 'has died'),
};

/** Explains that a candidate cannot be elected, with the reason if there is one. */
export function struckSaid({ cause, reason }: Struck): Said {
  const { zh, en } = CAUSES[cause] ?? said('已除名', 'was struck off');
  const note = reason ? said(`（${reason}）`, ` (${reason})`) : said('', '');
  return said(`${zh}，不能当选${note.zh}`, `${en}, cannot be elected${note.en}`);
}
