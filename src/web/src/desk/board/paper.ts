/** Lays out a board entry as a notice, in the same way as the service prints it (`crates/assembly/src/board.rs`). */
import { describePeriod, ACCOUNT_FIGURES } from '../../base/board.ts';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { money } from '../../base/money.ts';
import type { NoticePart } from '../../base/notice.ts';
import type { Schema } from '../../base/query.ts';
import { withRelay, type Enterer } from '../../base/relay.ts';
import { describeExcess } from '../../base/settlement.ts';
import { bilingual, chineseOnly } from '../../i18n/text.ts';

export type EntryText = Pick<Schema<'BoardContent'>, 'title' | 'text' | 'signature' | 'date' | 'settlement' | 'link'> &
  Pick<Schema<'NewBoardEntry'>, 'period' | 'accounts'>;

/** The words between the community's name and the signer's name (`crates/assembly/src/convener.rs`). */
const SIGNER_INFIXES: Readonly<Partial<Record<Convener, string>>> = {
  preparatory_group: chineseOnly('业主大会'),
  renewal_group: chineseOnly('业主委员会'),
  residents_committee: chineseOnly('所在社区'),
};

export function toSignature(
  signer: Convener,
  communityName: string,
  street: string,
  relayedBy: Enterer | undefined,
): string {
  const name =
    signer === 'street_office' ? street : `${communityName}${SIGNER_INFIXES[signer] ?? ''}${CONVENERS[signer].zh}`;
  return withRelay(bilingual(name, name), relayedBy).zh;
}

/** Builds the body of the notice from the entry's figures, followed by its text. */
export function formatNoticeBody({
  text,
  period,
  link,
  accounts,
  settlement,
}: Omit<EntryText, 'title' | 'signature' | 'date'>): string {
  const lines: string[] = [];
  if (period) {
    const days = describePeriod(period).zh;
    lines.push(link === 'committee' ? chineseOnly(`公示期：${days}。`) : chineseOnly(`期间：${days}。`));
  }

  if (accounts) {
    for (const [figure, name] of ACCOUNT_FIGURES) lines.push(`${name.zh}：${money(accounts[figure]).zh}`);
  }

  if (settlement) {
    const approvedAmount = money(settlement.voted_sum).zh;
    const finalSum = money(settlement.final_sum).zh;
    lines.push(chineseOnly(`“${settlement.name}”表决通过 ${approvedAmount}，结算 ${finalSum}。各户的分摊见所附的表。`));

    const excess = describeExcess(settlement);
    if (excess) lines.push(excess.zh);
  }

  return [...lines, text].join('\n');
}

/** `correctedNumber` is the number of the entry that this one corrects. */
export function toNoticeParts(entry: EntryText, correctedNumber: number | undefined): NoticePart[] {
  const { title, signature, date } = entry;
  const correction =
    correctedNumber === undefined
      ? []
      : [chineseOnly(`本公告更正第 ${String(correctedNumber)} 号公告，以本公告为准。`)];
  const matter = [...correction, formatNoticeBody(entry)].join('\n');
  const parts = { title, salutation: chineseOnly('全体业主：'), matter, signature, date };
  return Object.entries(parts).map(([part, words]) => ({ part, text: words }));
}
