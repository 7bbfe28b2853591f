import { bilingual, type Bilingual } from '../i18n/text.ts';
import { money } from './money.ts';

/** Says by how much a repair cost more than was voted, as the printed entry does (`crates/assembly/src/board.rs`). */
export function describeExcess(sums: { voted_sum: number; final_sum: number }): Bilingual | undefined {
  if (sums.final_sum <= sums.voted_sum) return undefined;
  const { zh, en } = money(sums.final_sum - sums.voted_sum);
  return bilingual(
    `结算比表决通过的金额多 ${zh}。超出的部分不在这次表决之内，要由业主另行表决。`,
    `The final cost is ${en} over the approved amount. The excess needs a separate vote.`,
  );
}
