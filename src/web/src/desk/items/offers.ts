/** The form state for the offers of a multiple-choice question. */
import type { Annex } from '../../base/annex.ts';
import type { Schema } from '../../base/query.ts';
import { chineseOnly } from '../../i18n/text.ts';

export const MIN_OFFERS = 2;
export const MAX_OFFERS = 9;
export const MAX_COLUMNS = 8;
export const MAX_NAME = 60;
export const MAX_CELL = 1000;

export interface Offer {
  /** A stable key that does not change when other offers are removed. */
  readonly key: number;
  name: string;
  /** One value per column. */
  cells: string[];
  /** The amount in fen. */
  amount: number | null;
  annexes: readonly Annex[];
}

export interface Comparison {
  columns: string[];
  offers: Offer[];
}

const COMPANY_COLUMNS = [chineseOnly('物业费'), chineseOnly('服务内容'), chineseOnly('合同期限')];
const OTHER_COLUMNS = [chineseOnly('主要内容')];

export function newOffer({ columns, offers }: Comparison): Offer {
  return {
    key: 1 + Math.max(0, ...offers.map(({ key }) => key)),
    name: '',
    cells: columns.map(() => ''),
    amount: null,
    annexes: [],
  };
}

/** Appends empty offers until there are at least `MIN_OFFERS`. */
export function padOffers({ columns, offers }: Comparison): Comparison {
  return offers.length < MIN_OFFERS
    ? padOffers({ columns, offers: [...offers, newOffer({ columns, offers })] })
    : { columns, offers };
}

export const newComparison = (subject: string): Comparison =>
  padOffers({
    columns: [...(subject === 'property_company' ? COMPANY_COLUMNS : OTHER_COLUMNS)],
    offers: [],
  });

const isBlank = ({ name, cells, amount, annexes }: Offer): boolean =>
  [name, ...cells].join('').trim() === '' && amount === null && annexes.length === 0;

/** Removes trailing blank offers. Other blank offers are kept, so that the indexes in API errors match the form. */
export function trimOffers(offers: readonly Offer[]): readonly Offer[] {
  return offers.slice(0, offers.map(isBlank).lastIndexOf(false) + 1);
}

export const trimAnnexes = (annexes: readonly Annex[]): Annex[] =>
  annexes.map((annex) => ({ ...annex, title: annex.title.trim() }));

/** Converts the offers to the API's format. */
export const offersBody = (offers: readonly Offer[]): Schema<'Offer'>[] =>
  trimOffers(offers).map(({ name, cells, amount, annexes }) => ({
    name: name.trim(),
    cells: cells.map((cell) => cell.trim()),
    ...(amount !== null && { amount }),
    annexes: trimAnnexes(annexes),
  }));

/** Whether any question has too few offers for the poll to be announced. */
export const lacksOffers = ({ items }: Schema<'Poll'>): boolean =>
  items.some((item) => item.type === 'choice' && item.offers.length < MIN_OFFERS);
