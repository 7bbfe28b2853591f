/** Tests parsing a table of bids from the clipboard. */
import { expect, it } from 'vitest';
import { newComparison, offersBody } from '../src/desk/items/offers.ts';
import { fillOffers, findTableFault, readTable } from '../src/desk/items/pasted-table.ts';

const USUAL = ['物业费', '服务内容', '合同期限'];
const TABLE = [
  ['公司', '物业费', '合同期限'],
  ['绿园物业', '1.80 元', '3 年'],
  ['安和物业', '1.65 元', '5 年'],
];

it.each([
  ['with an offer in each row', '公司\t物业费\t合同期限\r\n绿园物业\t1.80 元\t3 年\r\n安和物业\t1.65 元\t5 年\r\n'],
  ['with an offer in each column', '公司\t绿园物业\t安和物业\n物业费\t1.80 元\t1.65 元\n合同期限\t3 年\t5 年'],
  [
    'with a title, numbers and empty lines',
    '报价对比\t\t\t\t\n序号\t公司\t物业费\t合同期限\t\n1\t绿园物业\t1.80 元\t3 年\t\n\t\t\t\t\n2\t 安和物业\t1.65 元\t5 年\t\n',
  ],
])('reads a table %s', (_, text) => {
  expect(readTable(text, USUAL)).toEqual(TABLE);
});

it('keeps line breaks and quotes within a cell', () => {
  const [, first, second] = readTable('公司\t服务内容\n绿园\t"保洁\r\n""五星""门岗"\n安和\t"四星"标准', USUAL);
  expect([first, second]).toEqual([
    ['绿园', '保洁\n"五星"门岗'],
    ['安和', '"四星"标准'],
  ]);
});

it('keeps the first offer if the table has no header row', () => {
  expect(readTable('绿园物业\t1.80 元\n安和物业\t1.65 元', USUAL).map((row) => row.join())).toEqual([
    ',物业费',
    '绿园物业,1.80 元',
    '安和物业,1.65 元',
  ]);
});

it('refuses text that is not a table, and an oversized table instead of truncating it', () => {
  const withOffers = (count: number): string => `公司\t物业费${'\n甲\t1 元'.repeat(count)}`;
  const texts = [
    '',
    '绿园物业\n安和物业',
    '公司\t物业费',
    withOffers(9),
    withOffers(10),
    `公司${'\t价格'.repeat(9)}\n甲${'\t1'.repeat(9)}`,
  ];
  expect(texts.map((text) => findTableFault(readTable(text, USUAL)))).toEqual([
    'no_table',
    'no_table',
    'no_table',
    undefined,
    'too_large',
    'too_large',
  ]);
});

it('a bid keeps its amount and attachments when pasted again', () => {
  const annexes = [{ title: '合同', sha256: '0'.repeat(64), bytes: 1 }];
  const before = { columns: [], offers: [{ key: 1, name: '安和物业', cells: [], amount: 500, annexes }] };
  expect(offersBody(fillOffers(TABLE, before).offers)).toEqual([
    { name: '绿园物业', cells: ['1.80 元', '3 年'], annexes: [] },
    { name: '安和物业', cells: ['1.65 元', '5 年'], amount: 500, annexes },
  ]);
});

it('empty bids are not submitted', () => {
  expect(offersBody(newComparison('property_company').offers)).toEqual([]);
});
