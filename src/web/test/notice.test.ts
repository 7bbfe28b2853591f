/** Desk and public page show a notice with the lines that the service prints. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { listLines, type NoticeLine, type NoticePart } from '../src/base/notice.ts';

const printed = JSON.parse(readFileSync(new URL('../../../tests/data/printed/notice_lines.json', import.meta.url), 'utf8')) as {
  kind: string;
  parts: NoticePart[];
  lines: NoticeLine[];
}[];

it.each(printed)('lays out $kind as it is printed', ({ kind, parts, lines }) => {
  expect(listLines(kind, parts)).toEqual(lines);
});
