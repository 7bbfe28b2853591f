/** The offers of a choice as a form has them. */
import { said } from '../../audit/said.ts';
import type { Annex } from '../../base/annex.ts';
import type { Schema } from '../../base/asked.ts';

export const [MIN_OFFERS, MAX_OFFERS, MAX_COLUMNS, MAX_NAME, MAX_CELL] = [2, 9, 8, 60, 1000];

export interface Offer {
  /** Stays the same while others are removed. */
  readonly key: number;
  name: string;
  /** One for each column. */
  cells: string[];
  /** In fen. */
  amount: number | null;
  annexes: readonly Annex[];
}

export interface Comparison {
  columns: string[];
  offers: Offer[];
}

const COMPANY_COLUMNS = [said('物业费', 'Fee'), said('服务内容', 'Services'), said('合同期限', 'Term')];
const OTHER_COLUMNS = [said('主要内容', 'Content')];

export function newOffer({ columns, offers }: Comparison): Offer {
  return {
    key: 1 + Math.max(0, ...offers.map(({ key }) => key)),
    name: '',
    cells: columns.map(() => ''),
    amount: null,
    annexes: [],
  };
}

/** With empty offers up to the least number. */
export function padOffers({ columns, offers }: Comparison): Comparison {
  return offers.length < MIN_OFFERS
    ? padOffers({ columns, offers: [...offers, newOffer({ columns, offers })] })
    : { columns, offers };
}

export const newComparison = (subject: string): Comparison =>
  padOffers({
    columns: (subject === 'property_company' ? COMPANY_COLUMNS : OTHER_COLUMNS).map(({ zh }) => zh),
    offers: [],
  });

const isBlank = ({ name, cells, amount, annexes }: Offer): boolean =>
  [name, ...cells].join('').trim() === '' && amount === null && annexes.length === 0;

/**
 * Without the blank offers at the end. Those between others stay, so that the service's faults point at the right
 * offer.
 */
export function trimOffers(offers: readonly Offer[]): readonly Offer[] {
  return offers.slice(0, offers.map(isBlank).lastIndexOf(false) + 1);
}

export const trimAnnexes = (annexes: readonly Annex[]): Annex[] =>
  annexes.map((annex) => ({ ...annex, title: annex.title.trim() }));

/** As the service takes them. */
export const offersBody = (offers: readonly Offer[]): Schema<'Offer'>[] =>
  trimOffers(offers).map(({ name, cells, amount, annexes }) => ({
    name: name.trim(),
    cells: cells.map((cell) => cell.trim()),
    ...(amount !== null && { amount }),
    annexes: trimAnnexes(annexes),
  }));

/** Whether a choice has too few offers to be announced. */
export const lacksOffers = ({ items }: Schema<'Poll'>): boolean =>
  items.some((item) => item.type === 'choice' && item.offers.length < MIN_OFFERS);
