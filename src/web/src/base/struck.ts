/** Candidates who were struck off after the announcement stay on the ballot but cannot win a seat. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Schema } from './query.ts';

export type Struck = Schema<'RemovedCandidate'>;

export const CAUSES: Readonly<Record<string, Bilingual>> = {
  withdrew: bilingual('本人已退出', 'withdrew'),
  ineligible: bilingual('不符合任职条件', 'may not serve'),
  died: bilingual('已去世', 'has died'),
};

/** Says in a few words why the candidate at this position was struck off, if they were. */
export function findStrikeCause(struck: readonly Struck[], position: number): Bilingual | undefined {
  const strike = struck.find(({ candidate }) => candidate === position);
  return strike && CAUSES[strike.cause];
}

/** Explains that a candidate cannot be elected, with the reason if there is one. */
export function struckSaid({ cause, reason }: Struck): Bilingual {
  const { zh, en } = CAUSES[cause] ?? bilingual('已除名', 'was struck off');
  const note = reason ? bilingual(`（${reason}）`, ` (${reason})`) : bilingual('', '');
  return bilingual(`${zh}，不能当选${note.zh}`, `${en}, cannot be elected${note.en}`);
}
