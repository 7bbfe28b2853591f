/** Lays out a board entry as a notice, in the same way as the service prints it (`crates/assembly/src/board.rs`). */
import { said, type Said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { describePeriod, ACCOUNT_FIGURES } from '../../base/board.ts';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { money } from '../../base/money.ts';
import type { NoticePart } from '../../base/notice.ts';
import { withRelay, type Enterer } from '../../base/relay.ts';
import { describeExcess } from '../../base/settlement.ts';

export type EntryText = Pick<Schema<'BoardContent'>, 'title' | 'text' | 'signature' | 'date' | 'settlement' | 'link'> &
  Pick<Schema<'NewBoardEntry'>, 'period' | 'accounts'>;

/** The words between the estate's name and the signer's name (`crates/assembly/src/convener.rs`). */
const SIGNER_INFIXES: Readonly<Partial<Record<Convener, Said>>> = {
  preparatory_group: said('业主大会', 'of the assembly'),
  renewal_group: said('业主委员会', 'of the committee'),
  residents_committee: said('所在社区', 'of its neighbourhood'),
};

export function toSignature(signer: Convener, estate: string, street: string, relayedBy: Enterer | undefined): string {
  const name =
    signer === 'street_office' ? street : `${estate}${SIGNER_INFIXES[signer]?.zh ?? ''}${CONVENERS[signer].zh}`;
  return withRelay(said(name, name), relayedBy).zh;
}

/** The figures, followed by the text. */
export function toMatter({
  text,
  period,
  link,
  accounts,
  settlement,
}: Omit<EntryText, 'title' | 'signature' | 'date'>): string {
  const days = period ? describePeriod(period).zh : '';
  const excess = settlement && describeExcess(settlement);
  const lines = [
    ...(period
      ? [link === 'committee' ? said(`公示期：${days}。`, 'on display') : said(`期间：${days}。`, 'the period')]
      : []),
    ...(accounts
      ? ACCOUNT_FIGURES.map(([figure, name]) => said(`${name.zh}：${money(accounts[figure]).zh}`, 'a figure'))
      : []),
    ...(settlement
      ? [
          said(
            `“${settlement.name}”表决通过 ${money(settlement.voted_sum).zh}，结算 ${money(settlement.final_sum).zh}。各户的分摊见所附的表。`,
            'the final sum',
          ),
        ]
      : []),
    ...(excess ? [excess] : []),
  ];
  return [...lines.map(({ zh }) => zh), text].join('\n');
}

/** `correctedNumber` is the number of the entry that this one corrects. */
export function toNoticeParts(entry: EntryText, correctedNumber: number | undefined): NoticePart[] {
  const { title, signature, date } = entry;
  const correction =
    correctedNumber === undefined
      ? []
      : [said(`本公告更正第 ${String(correctedNumber)} 号公告，以本公告为准。`, 'the correction').zh];
  const matter = [...correction, toMatter(entry)].join('\n');
  const parts = { title, salutation: said('全体业主：', 'the greeting').zh, matter, signature, date };
  return Object.entries(parts).map(([part, words]) => ({ part, text: words }));
}
