/** Money as people read it. Amounts are whole numbers of fen. */
import { said, type Said } from '../audit/said.ts';
import { grouped } from './figures.ts';

/** `2,620.07 元`, always with the fen. */
export function money(fen: number): Said {
  const digits = String(Math.abs(fen)).padStart(3, '0');
  const text = `${fen < 0 ? '-' : ''}${grouped(digits.slice(0, -2))}.${digits.slice(-2)}`;
  return said(`${text} 元`, `${text} yuan`);
}

interface Costed {
  readonly type: string;
  readonly subject?: string;
  readonly amount?: number | null;
  readonly annexes?: readonly { readonly title: string }[];
  readonly offers?: readonly { readonly amount?: number | null }[];
}

/** An annex with this word in its title holds shares that the owners agreed on. The service reads it likewise. */
export const AGREED = said('约定分摊', 'agreed shares');

/** Whether the owners of the extent pay for such a matter themselves or from their fund. */
export const isShared = (subject: string | undefined): boolean =>
  ['use_of_fund', 'raising_of_fund', 'rebuilding'].includes(subject ?? '');

/** The annex with the agreed shares. With it, none are computed. */
export const agreedShares = <A extends { readonly title: string }>(item: {
  readonly type: string;
  readonly annexes?: readonly A[];
}): A | undefined => item.annexes?.find(({ title }) => title.includes(AGREED.zh));

/** Whether the service splits a cost of this item over the units. */
export const hasShares = (item: Costed): boolean =>
  isShared(item.subject) && !agreedShares(item) && [item, ...(item.offers ?? [])].some(({ amount }) => !!amount);
