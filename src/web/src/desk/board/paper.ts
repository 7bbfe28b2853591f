/** An entry in the parts of a notice, as the service prints it (`src/assembly/board.rs`). */
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { describePeriod, FIGURES } from '../../base/board.ts';
import { money } from '../../base/money.ts';
import type { NoticePart } from '../../base/notice.ts';

export type Wording = Pick<Schema<'BoardContent'>, 'title' | 'text' | 'signature' | 'date' | 'period' | 'accounts' | 'settlement'>;

export function toParts({ title, text, signature, date, period, accounts, settlement }: Wording): NoticePart[] {
  const lines = [
    ...(period ? [said(`期间：${describePeriod(period).zh}。`, 'the period')] : []),
    ...(accounts ? FIGURES.map(([figure, name]) => said(`${name.zh}：${money(accounts[figure]).zh}`, 'a figure')) : []),
    ...(settlement
      ? [
          said(
            `“${settlement.name}”表决通过 ${money(settlement.voted_sum).zh}，结算 ${money(settlement.final_sum).zh}。各户的分摊见所附的表。`,
            'the final sum',
          ),
        ]
      : []),
  ];
  const parts = { title, salutation: said('全体业主：', 'the greeting').zh, matter: [...lines.map(({ zh }) => zh), text].join('\n'), signature, date };
  return Object.entries(parts).map(([part, words]) => ({ part, text: words }));
}
