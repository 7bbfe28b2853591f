/** The form of an entry: what it begins with, and what is sent. */
import type { Annex } from '../../base/annex.ts';
import type { Schema } from '../../base/asked.ts';
import type { Accounts, Entry, Kind } from '../../base/board.ts';
import { CONVENERS, type Convener } from '../../base/conveners.ts';
import { DAY } from '../local-time.ts';

export type Defaults = Schema<'BoardDefaults'>;
export type Work = Defaults['works'][number];

export interface Fields extends Record<keyof Accounts | 'finalSum', number | null> {
  kind: Kind;
  title: string;
  text: string;
  signer: Convener;
  from: string;
  until: string;
  annexes: readonly Annex[];
  /** The key of the work that is settled; empty if none is. */
  work: string;
}

export const toWorkKey = ({ poll, item }: { poll: string; item: number }): string => `${poll}/${String(item)}`;

/** A correction begins with what it corrects. */
export function beginFields({ signer }: Defaults, corrected?: Entry): Fields {
  const { title = '', text = '', signature = '', period, annexes = [], accounts, settlement } = corrected?.content ?? {};
  return {
    kind: corrected?.kind ?? 'notice',
    title,
    text,
    signer: (Object.keys(CONVENERS) as Convener[]).find((other) => signature.endsWith(CONVENERS[other].zh)) ?? signer,
    ...(period ?? { from: '', until: '' }),
    annexes,
    ...(accounts ?? { opening: null, income: null, spent: null, closing: null }),
    work: settlement ? toWorkKey(settlement) : '',
    finalSum: settlement?.final_sum ?? null,
  };
}

/** New accounts begin on the day after the last ones, with their closing balance. */
export function continueAccounts({ period, accounts }: Schema<'LastAccounts'>): Pick<Fields, 'from' | 'opening'> {
  return { from: new Date(Date.parse(period.until) + DAY).toISOString().slice(0, 10), opening: accounts.closing };
}

/** What was typed under another kind is left out. */
export function toEntry(fields: Fields, work: Work | undefined, corrects: string | undefined): Schema<'NewBoardEntry'> {
  const { kind, title, text, signer, from, until, annexes, opening, income, spent, closing, finalSum } = fields;
  return {
    kind,
    title,
    text,
    signer,
    annexes: [...annexes],
    ...((from !== '' || until !== '') && { period: { from, until } }),
    ...(kind === 'accounts' && { accounts: { opening: opening ?? 0, income: income ?? 0, spent: spent ?? 0, closing: closing ?? 0 } }),
    ...(work && { final_sum: { poll: work.poll, item: work.item, amount: finalSum ?? 0 } }),
    ...(corrects !== undefined && { corrects }),
  };
}
