/** Tests the status message at the top of the Filing screen. */
import { expect, it, vi } from 'vitest';
import type { Schema } from '../src/base/query.ts';
import { judgeFiling } from '../src/desk/filing/verdict.ts';

// The real modules read the browser's language and URL.
vi.mock('../src/base/lang.ts', () => ({}));
vi.mock('../src/desk/client.ts', () => ({}));

const judge = (...events: string[]) => {
  const filing = {
    checklist: [{ missing: true }, { missing: false }],
    gaps: [],
    dealings: events.map((event) => ({ event })),
  };
  return judgeFiling('final', filing as unknown as Schema<'Filing'>, undefined);
};

it('shows a filing as submitted even without uploaded copies, until the office requests a document', () => {
  expect([judge(), judge('handed_in'), judge('handed_in', 'asked')].map(({ heading }) => heading.zh)).toEqual([
    '还差 1 份',
    '已经递交，等街道答复',
    '还差 1 份',
  ]);
  expect(judge('handed_in').advice.zh).toContain('还有 1 份没有上传');
});

it('says that a filed result has changed until the office has heard of it', () => {
  const judgeFiled = (...dealings: object[]) =>
    judgeFiling('filed', { checklist: [], gaps: [], dealings } as unknown as Schema<'Filing'>, undefined).heading.zh;
  const accepted = { event: 'accepted' };
  const outdated = { ...accepted, outdated: true };

  expect([judgeFiled(accepted), judgeFiled(outdated), judgeFiled(outdated, accepted)]).toEqual([
    '已经备案',
    '备案以后，结果变了',
    '已经备案',
  ]);
});
