/** Checks that a notice about a poll includes the details that owners need to recognise it. */
import { expect, it } from 'vitest';
import { completeNews, draftPollNews, findLinkedNews } from '../src/desk/board/poll-news.ts';
import type { Progress } from '../src/desk/timeline/progress.ts';

const poll = { title: '临时会议', meeting: { opens: '2027-01-30T01:00:00Z', closes: '2027-02-21T09:00:00Z' } };
const NEWS = draftPollNews({ poll, timeline: { expected_start: '2027-02-04' } } as Progress)!;

it('a delay notice gives all three dates, and is drafted only while voting is still expected to start', () => {
  expect(NEWS.text).toMatch(/原定 2027年1月30日 09:00 .*推迟到2027年2月4日开始。\n.*2027年2月21日 17:00/);
  expect(completeNews(NEWS, NEWS.title, NEWS.text)).toBe(NEWS.text);
  expect(draftPollNews({ poll, timeline: {} } as Progress)).toBeUndefined();
});

it('adds the summary only if the title and text do not already cover it', () => {
  expect(completeNews(NEWS, '关于《临时会议》', '投票推迟。')).toBe('投票推迟。');
  expect(completeNews(NEWS, '通知', '投票推迟。\n')).toBe('投票推迟。\n《临时会议》推迟开始投票。');
});

it('extracts the poll from the link of either kind of task', () => {
  expect([{ delayed: 'p' }, { cancelled: 'q' }, { kind: 'notice' }].map((query) => findLinkedNews(query))).toEqual([
    { poll: 'p', change: 'delayed' },
    { poll: 'q', change: 'cancelled' },
    undefined,
  ]);
});
