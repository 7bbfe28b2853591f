/** Formats money. Amounts are whole numbers of fen. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { grouped } from './figures.ts';

/** Formats an amount with two decimals, such as `2,620.07 元`. */
export function money(fen: number): Bilingual {
  const digits = String(Math.abs(fen)).padStart(3, '0');
  const text = `${fen < 0 ? '-' : ''}${grouped(digits.slice(0, -2))}.${digits.slice(-2)}`;
  return bilingual(`${text} 元`, `${text} yuan`);
}

interface ItemWithCost {
  readonly type: string;
  readonly amount?: number | null;
  readonly meaning?: { readonly share_basis?: string };
  readonly offers?: readonly { readonly amount?: number | null }[];
}

/** Whether the affected owners pay for this kind of proposal, either directly or from their repair fund. */
export const isShared = (subject: string | undefined): boolean =>
  ['use_of_fund', 'raising_of_fund', 'rebuilding'].includes(subject ?? '');

/** Whether the service splits a cost of this item over the units. */
export const hasShares = (item: ItemWithCost): boolean =>
  item.meaning?.share_basis === 'area' && [item, ...(item.offers ?? [])].some(({ amount }) => !!amount);
