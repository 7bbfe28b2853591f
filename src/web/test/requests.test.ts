/** Tests how a completed request is described to the owner. */
import { expect, it } from 'vitest';
import { describeRequest, type OwnRequest } from '../src/base/requests/request.ts';
import { toRequestRows } from '../src/community/ways/thing.ts';

const CLOSED: OwnRequest = {
  poll: 'p',
  way: 'post',
  state: 'closed',
  since: '2026-05-20T02:00:00Z',
  voting_over: false,
  contact_name: '王芳',
  contact_phone: '13900000001',
};
const ISSUED: OwnRequest = { ...CLOSED, state: 'delivered', issued_at: '2026-05-21T17:00:00Z' };
const listTags = (requests: readonly OwnRequest[]): unknown[] =>
  toRequestRows(requests).map(({ tag }) => tag?.words.zh);

it('a completed request says whom to call and when the paper ballot was issued', () => {
  expect(describeRequest(CLOSED).line.zh).toContain('王芳 13900000001');
  expect(describeRequest(ISSUED).line.zh).toMatch(/5月22日发出。要在截止前交回/);
});

it('a completed request asks for no action once voting has closed', () => {
  const readLine = (request: OwnRequest): string => describeRequest({ ...request, voting_over: true }).line.zh;
  expect(readLine(ISSUED)).toBe('纸质选票已在 5月22日发出。这次投票已经结束。');
  for (const state of ['closed', 'delivered', 'sent'] as const)
    expect(readLine({ ...CLOSED, way: 'slip', state })).toBe('这次投票已经结束。');
});

it('a completed request stays on the home screen until voting closes, unless another is pending', () => {
  expect(listTags([CLOSED, ISSUED])).toEqual(['已发出']);
  expect(listTags([{ ...CLOSED, state: 'waiting', due: '2020-01-01T11:00:00Z' }, ISSUED])).toEqual(['已过时间']);
  expect(listTags([{ ...ISSUED, voting_over: true }])).toEqual([]);
});
