/** Tests the layout of notices, their titles on the board, and typo warnings in drafts. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { getItemTitle, type BoardItem } from '../src/base/board.ts';
import { listLines, type NoticeLine, type NoticePart } from '../src/base/notice.ts';
import { listLikelyMistakes } from '../src/desk/notices/doubts.ts';

// The real modules read the browser's language and URL.
vi.mock('../src/base/lang.ts', () => ({}));
vi.mock('../src/desk/client.ts', () => ({}));

const printed = JSON.parse(
  readFileSync(new URL('../../../tests/data/printed/notice_lines.json', import.meta.url), 'utf8'),
) as {
  kind: string;
  parts: NoticePart[];
  lines: NoticeLine[];
}[];

it.each(printed)('lays out $kind as it is printed', ({ kind, parts, lines }) => {
  expect(listLines(kind, parts)).toEqual(lines);
});

it('a result notice’s title mentions its poll exactly once', () => {
  const name = (title: string, poll?: string): string =>
    getItemTitle({ title, ...(poll && { poll_title: poll }) } as BoardItem);
  expect(name('表决结果公告', '修屋顶')).toBe('表决结果公告：修屋顶');
  expect(name('修屋顶表决结果公告', '修屋顶')).toBe('修屋顶表决结果公告');
  expect(name('停水通知')).toBe('停水通知');
});

it('warns about a past deadline and a mistyped mobile number, but not about valid ones', () => {
  // It is already 2 March in Beijing.
  vi.setSystemTime('2026-03-01T17:00:00Z');
  onTestFinished(() => void vi.useRealTimers());
  const listWarnings = (...texts: string[]): string[] =>
    listLikelyMistakes(texts.map((text) => ({ part: 'body', text }))).map(({ zh }) => zh);
  expect(listWarnings('请在 2026年3月1日前报名。', '电话：1380431999')).toEqual([
    expect.stringMatching(/3月1日.*已经过了/),
    expect.stringContaining('1380431999 位数不对'),
  ]);
  for (const text of [
    '请在 2026年3月2日前报名。',
    '请在 2026年10月1日前报名。',
    '电话：13804319990',
    '电话：0431-88880000',
    '电话：12345',
  ])
    expect(listWarnings(text), text).toEqual([]);
});
