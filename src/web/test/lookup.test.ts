/** Tests looking up a ballot in a record on the verifier page. */
import { expect, it } from 'vitest';
import type { Fate, LoggedBallot } from '../src/audit/record/log.ts';
import { shortCode } from '../src/base/short-code.ts';
import { hex, utf8 } from '../src/crypto/bytes.ts';
import { base64Digest, digest } from '../src/crypto/hash.ts';
import { lookUp, type Searched } from '../src/verify/lookup.ts';

const FATES: Fate[] = [
  { became: 'counts' },
  { became: 'replaced', by: 7 },
  { became: 'void', by: 8 },
  { became: 'paper', by: 9 },
];
const digestAt = (index: number) => digest(utf8(String(index)));
const trackerAt = (index: number): string => base64Digest(digestAt(index));
const time = Date.parse('2027-05-20T01:30:00Z');
const ballots = FATES.map(
  (fate, index): LoggedBallot => ({ index, time, credential: '', sha256: hex(digestAt(index)), fate }),
);
const record: Searched = {
  ballots,
  voids: [{ index: 8, time, ballot: 2, reason: '冒名', authority: '筹备组' }],
  stage: 'counted',
  losses: [],
};

const ask = (typed: string, changes: Partial<Searched> = {}): string[] =>
  lookUp({ ...record, ...changes }, typed, 'any').map(
    ({ tone, headline, detail }) => `${tone} ${headline.zh} ${detail.zh}`,
  );

it('finds a ballot by its short code however it is typed, and by its whole tracker', () => {
  const code = shortCode(trackerAt(0));
  for (const typed of [
    code,
    ` ${code.toLowerCase().replace(/-/g, ' ')}`,
    trackerAt(0),
    `${trackerAt(0).replace(/.{4}/g, '$& ')}=`,
  ]) {
    expect(ask(typed)).toEqual(['good 找到了这张票，已计入结果 5月20日 09:30 投出，在公开记录第 0 条。']);
  }
});

it.each([
  [1, /又投了一次（第 7 条）/],
  [2, /已作废（第 8 条）。理由：冒名。决定人：筹备组/],
  [3, /纸质选票（第 9 条）/],
])('says why ballot %i does not count', (index, reason) => {
  const [answer] = ask(shortCode(trackerAt(index)));
  expect(answer).toMatch(/^warn 找到了这张票，但没有计入/);
  expect(answer).toMatch(reason);
});

it('reports a ballot as counted only when there is a result', () => {
  expect(ask(trackerAt(0), { stage: 'closed' }).join()).toContain('开票时会计入');
  expect(ask(trackerAt(0), { stage: 'cancelled' }).join()).toMatch(/^warn .*表决已取消/);
});

it('distinguishes a missing ballot from an invalid code', () => {
  expect(ask(trackerAt(4)).join()).toMatch(/^bad 这份档案里没有这张票/);
  expect(ask(trackerAt(4), { losses: [{ index: 9, kept: 7, size: 9, root: '' }] }).join()).toContain('服务器丢过记录');
  for (const typed of [' ', '我的票', trackerAt(0).slice(0, 20)]) expect(ask(typed).join()).toContain('这不是查票码');
});

it('shows every ballot that matches a short code, but only one for a full tracker', () => {
  const twin: LoggedBallot = {
    index: 5,
    time,
    credential: '',
    sha256: hex(digestAt(0)).slice(0, 16).padEnd(64, '0'),
    fate: { became: 'counts' },
  };
  const twins = { ballots: [...ballots, twin] };
  expect([ask(shortCode(trackerAt(0)), twins).length, ask(trackerAt(0), twins).length]).toEqual([2, 1]);
});
