/** Reads a table of offers that was copied in Excel, WPS or Word. */
import { MAX_COLUMNS, MAX_OFFERS, padOffers, type Comparison } from './offers.ts';

/** Rows of equal length. The first row contains the headings, and each remaining row is an offer. */
export type Table = readonly (readonly string[])[];

/**
 * Spreadsheets quote a cell only if it contains a line break or tab. Other cells are copied as is, even with quotes.
 */
const CELL = /(?:"((?:[^"]|"")*)"|([^\t\n]*))(\t|\n|$)/g;

function splitCells(text: string): string[][] {
  const rows: string[][] = [[]];
  text.replace(/\r\n?/g, '\n').replace(CELL, (_, quoted: string | undefined, plain: string, end: string) => {
    rows[rows.length - 1]?.push((quoted?.replace(/""/g, '"') ?? plain).replace(/\t/g, ' ').trim());
    if (end !== '\t') rows.push([]);
    return '';
  });
  return rows;
}

export const transpose = (table: Table): Table =>
  Array.from({ length: Math.max(0, ...table.map((row) => row.length)) }, (_, column) =>
    table.map((row) => row[column] ?? ''),
  );

const hasText = (line: readonly string[]): boolean =>
  line.some(Boolean) && !/^(?:序号|编号|No\.?|#)$/i.test(line[0] ?? '');
const countHeadings = (line: readonly string[]): number =>
  line.filter(
    (cell) =>
      !/\d|公司$/.test(cell) &&
      /费|价|金额|内容|标准|期|年限|资质|人员|人数|质保|备注|fee|price|term|services$/i.test(cell),
  ).length;
const firstColumn = (table: Table): string[] => table.map(([cell = '']) => cell);

/**
 * Parses a table with its offers in either rows or columns, using `columns` if it has no headings. Returns an empty
 * table if the text is not tabular.
 */
export function readTable(text: string, columns: readonly string[]): Table {
  const rows = splitCells(text).filter((row) => row.some(Boolean));
  if (!rows.some((row) => row.length > 1)) return [];

  // Skip any title above the table, which has only one filled cell.
  const start = rows.findIndex((row) => row.filter(Boolean).length > 1);
  const table = transpose(transpose(rows.slice(Math.max(0, start))).filter(hasText));

  const [header = []] = table;
  if (countHeadings(firstColumn(table).slice(1)) > countHeadings(header.slice(1))) return transpose(table);

  const startsWithOffer =
    countHeadings(header.slice(1)) === 0 && header[0] !== '' && header.some((cell) => /\d/.test(cell));
  return startsWithOffer ? [header.map((_, index) => columns[index - 1] ?? ''), ...table] : table;
}

export function findTableFault(table: Table): 'no_table' | 'too_large' | undefined {
  if (table.length < 2) return 'no_table';
  return table.length - 1 > MAX_OFFERS || (table[0]?.length ?? 0) - 1 > MAX_COLUMNS ? 'too_large' : undefined;
}

const oneLine = (text: string): string => text.replace(/\s*\n\s*/g, ' ');

/**
 * Replaces the offers in `before` with those in the table. Offers with the same name keep their amount and attachments.
 */
export function fillOffers([header = [], ...rows]: Table, before: Comparison): Comparison {
  const lastKey = Math.max(0, ...before.offers.map(({ key }) => key));
  const offers = rows.map(([first = '', ...cells], index) => {
    const name = oneLine(first);
    const { amount = null, annexes = [] } = before.offers.find((offer) => offer.name.trim() === name) ?? {};
    return { key: lastKey + index + 1, name, cells, amount, annexes };
  });
  return padOffers({ columns: header.slice(1).map(oneLine), offers });
}
