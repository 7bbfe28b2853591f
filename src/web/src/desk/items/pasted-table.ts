/** Reads a table of offers that was copied in Excel, WPS or Word. */
import { MAX_COLUMNS, MAX_OFFERS, padOffers, type Comparison } from './offers.ts';

/** Rows of equal length. The first has the headings, and each other is an offer. */
export type Table = readonly (readonly string[])[];

/** A cell with a line break or a tab is copied in quotes; any other is copied as it is, also if it has quotes. */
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

/** Takes offers in rows or in columns. A table without headings gets `columns`. Empty if the text is no table. */
export function readTable(text: string, columns: readonly string[]): Table {
  const rows = splitCells(text).filter((row) => row.some(Boolean));
  if (!rows.some((row) => row.length > 1)) return [];
  // A title above the table fills one cell.
  const start = rows.findIndex((row) => row.filter(Boolean).length > 1);
  const table = transpose(transpose(rows.slice(Math.max(0, start))).filter(hasText));
  const [head = []] = table;
  if (countHeadings(firstColumn(table).slice(1)) > countHeadings(head.slice(1))) return transpose(table);
  const isOffer = countHeadings(head.slice(1)) === 0 && head[0] !== '' && head.some((cell) => /\d/.test(cell));
  return isOffer ? [head.map((_, index) => columns[index - 1] ?? ''), ...table] : table;
}

export function findTableFault(table: Table): 'no_table' | 'too_large' | undefined {
  if (table.length < 2) return 'no_table';
  return table.length - 1 > MAX_OFFERS || (table[0]?.length ?? 0) - 1 > MAX_COLUMNS ? 'too_large' : undefined;
}

const oneLine = (text: string): string => text.replace(/\s*\n\s*/g, ' ');

/** The table in the place of `before`. An offer that keeps its name keeps its amount and annexes. */
export function fillOffers([head = [], ...rows]: Table, before: Comparison): Comparison {
  const lastKey = Math.max(0, ...before.offers.map(({ key }) => key));
  const offers = rows.map(([first = '', ...cells], index) => {
    const name = oneLine(first);
    const { amount = null, annexes = [] } = before.offers.find((offer) => offer.name.trim() === name) ?? {};
    return { key: lastKey + index + 1, name, cells, amount, annexes };
  });
  return padOffers({ columns: head.slice(1).map(oneLine), offers });
}
