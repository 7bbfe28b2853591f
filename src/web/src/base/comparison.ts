/** Builds the table that compares offers, and decides whether its values fit side by side. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { Annex } from './annex.ts';
import { money } from './money.ts';

export interface Offer {
  readonly name: string;
  /** One text for each column. */
  readonly cells: readonly string[];
  /** The price in fen. */
  readonly amount?: number | undefined;
  readonly annexes?: readonly Annex[] | undefined;
}

/** A criterion by which offers are compared. */
export interface Point {
  readonly name: Bilingual;
  /** One value for each offer. */
  readonly values: readonly Bilingual[];
  readonly isMoney: boolean;
}

export const AMOUNT = bilingual('金额', 'Amount');
export const OWN_SHARE = bilingual('您家预计分摊', 'Your estimated share');
export const ESTIMATE = bilingual(
  '分摊是按面积估算的，以最后核定的金额为准。',
  'Shares are estimates by area. The final charge may differ.',
);
const NOT_GIVEN = bilingual('未写明', 'not stated');

/**
 * Lists the costs, then the other criteria, omitting any that no offer fills in. `shares` holds the user's share of
 * each offer's cost.
 */
export function listPoints(
  columns: readonly string[],
  offers: readonly Offer[],
  shares: readonly (number | undefined)[] = [],
): Point[] {
  const formatAsMoney = (fen: number | undefined): Bilingual | undefined =>
    fen === undefined ? undefined : money(fen);
  const asWritten = (text = ''): Bilingual | undefined => (text.trim() === '' ? undefined : bilingual(text, text));

  return [
    { name: AMOUNT, isMoney: true, values: offers.map(({ amount }) => formatAsMoney(amount)) },
    { name: OWN_SHARE, isMoney: true, values: offers.map((_, index) => formatAsMoney(shares[index])) },
    ...columns.map((name, index) => ({
      name: bilingual(name, name),
      isMoney: false,
      values: offers.map(({ cells }) => asWritten(cells[index])),
    })),
  ]
    .filter(({ values }) => values.some(Boolean))
    .map((point) => ({ ...point, values: point.values.map((value) => value ?? NOT_GIVEN) }));
}

/** Widths are in em. A Chinese character is 1 em wide. */
const MIN_WIDTH = 4;
const PADDING = 0.45;
const ASCII_WIDTH = 0.55;
const MAX_LINES = 6;
/** Matches numbers and Latin words, which must not be split across lines. */
const UNBROKEN = /[!-.0-~]+/g;

const measure = (text: string): number => text.length - (text.match(/[ -~]/g)?.length ?? 0) * (1 - ASCII_WIDTH);

/** Whether these texts can be read in equal columns that are `width` em wide together. */
export function fitSideBySide(texts: readonly string[], width: number): boolean {
  const column = width / texts.length - PADDING;
  const countLines = (text: string): number =>
    text.split('\n').reduce((lines, line) => lines + Math.max(1, Math.ceil(measure(line) / Math.floor(column))), 0);
  const breaksFigure = (text: string): boolean => (text.match(UNBROKEN) ?? []).some((run) => measure(run) > column);

  return column >= MIN_WIDTH && texts.every((text) => countLines(text) <= MAX_LINES && !breaksFigure(text));
}
