/** Tests that a poll's public page offers only what its stage and voting method allow. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';
import type { Poll } from '../src/public/poll.ts';
import { opens } from '../src/public/states.ts';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
vi.mock('../src/public/place.ts', () => ({ pollId: 'p', place: {}, linkTo: (part: string) => `#/${part}` }));
vi.mock('../src/public/wide.ts', () => ({ isWide: true }));
// These screens are rendered from their props alone, as if every request had returned nothing.
vi.mock('../src/base/asked.ts', () => ({ ask: () => ({ waiting: false }) }));
vi.mock('../src/public/result/VerdictCard.vue', () => ({ default: () => null }));

const POLL = {
  id: 'p',
  community: 'c',
  community_name: '湖光小区',
  title: '业主大会',
  state: 'open',
  items: [{ type: 'committee', title: '选举', candidates: [] }],
  periods: [],
  struck: [],
  changed_phones: 2,
  takes_requests: true,
};

async function render(
  loading: Promise<{ readonly default: unknown }>,
  props: Record<string, unknown>,
): Promise<string> {
  return renderToString(createSSRApp((await loading).default as Component, props));
}

it.each([
  ['overview', () => import('../src/public/home/HomeScreen.vue'), '手机'],
  ['voting guide', () => import('../src/public/vote/VoteScreen.vue'), '通知单'],
])('the %s mentions voting by phone unless the poll is paper-only', async (_, load, word) => {
  expect(await render(load(), { poll: POLL })).toContain(word);
  expect(await render(load(), { poll: { ...POLL, paper_only: true } })).not.toMatch(/手机|通知单/);
});

it.each([
  ['voting guide', () => import('../src/public/vote/VoteScreen.vue')],
  ['turnout screen', () => import('../src/public/turnout/TurnoutScreen.vue')],
])('the %s says who sees exact areas, unless the ballots are signed', async (_, load) => {
  const sentence = '负责计票和监督的人能看到精确的面积合计';
  expect(await render(load(), { poll: POLL })).toContain(sentence);

  const signed = await render(load(), { poll: { ...POLL, paper_only: true, ballot: 'signed' } });
  expect(signed).toContain('本次是记名投票');
  expect(signed).not.toContain(sentence);
});

it.each([false, true])(
  'a ballot request mentions phone voting only if it exists (paper-only: %s)',
  async (isPaperOnly) => {
    const poll = { ...POLL, paper_only: isPaperOnly };
    const form = await render(import('../src/base/requests/RequestForm.vue'), { poll, ways: ['paper'] });
    expect(form).toContain('计票人可能认出');

    const request = { way: 'paper', state: 'waiting', due: '2027-01-12T10:00:00Z' };
    const card = await render(import('../src/base/requests/RequestCard.vue'), { request, flat: '', isPaperOnly });
    expect(card).toContain('在截止前交回');
    expect(card.includes('手机')).toBe(!isPaperOnly);
  },
);

it.each([
  ['roll_published', '报名当候选人'],
  ['nominating', '报名当候选人'],
  ['candidates_published', '我的报名'],
  ['announced', '我的报名'],
])('in the state %s, the nomination link reads %s', async (state, label) => {
  const props = { poll: { ...POLL, state }, parts: ['nominate'] };
  expect(await render(import('../src/public/parts/PartLinks.vue'), props)).toContain(label);
});

it.each(['open', 'published', 'final'])('a paper voter is told how to check when the poll is %s', async (state) => {
  const poll = { ...POLL, state, paper_only: true };
  expect(opens(poll as unknown as Poll, 'check', 0)).toBe(true);

  const page = await render(import('../src/public/check/CheckScreen.vue'), { poll, more: '' });
  expect(page).toContain('请问工作人员');
  expect(page).not.toContain('<form');
  expect(page.includes('参加名单')).toBe(state !== 'final');
  expect(page.includes('#/participants')).toBe(state === 'published');
});

it('a poll with phone voting keeps its lookup form', async () => {
  expect(await render(import('../src/public/check/CheckScreen.vue'), { poll: POLL, more: '' })).toContain('<form');
});

it('the participation list does not assume that a voter has a receipt', async () => {
  const { W } = await import('../src/public/participants/words.ts');
  expect(JSON.stringify(W)).not.toMatch(/回执|receipt/);
});

it.each(['open', 'closed'])('a loss warning omits slips and receipts when a paper-only poll is %s', async (state) => {
  const poll = { ...POLL, state, losses: [{ index: 1 }] };
  const loading = import('../src/base/parts/LossNote.vue');
  expect(await render(loading, { poll })).toMatch(/通知单|回执/);

  const note = await render(loading, { poll: { ...poll, paper_only: true } });
  expect(note).toContain('投的票没有保存下来');
  expect(note).not.toMatch(/通知单|回执/);
});

it.each([
  { isPaperOnly: false, people: 0, isListed: true },
  { isPaperOnly: true, people: 0, isListed: false },
  { isPaperOnly: true, people: 1, isListed: true },
])('a result lists phone voting only if it was offered or used: %o', async ({ isPaperOnly, people, isListed }) => {
  const votes = { people, area: people * 8000 };
  const participation = { electronic: votes, assisted: votes, paper: { people: 6, area: 48_000 } };
  const result = {
    certified: { items: [], participation },
    items: [],
    certificate_digest: '',
    annulled: [],
    rulings: [],
    disclosure: { lines: [] },
  };
  const props = { result, poll: { ...POLL, paper_only: isPaperOnly }, lot: null };

  const page = await render(import('../src/public/result/ResultView.vue'), props);
  expect(page).toContain('纸质选票：');
  expect(page.includes('自己用手机投')).toBe(isListed);
});

it('nominees can show their ID while the roll is still on display', async () => {
  const { describeProgress } = await import('../src/public/nominations/progress.ts');
  const poll = { ...POLL, state: 'roll_published', nomination_ends: '2099-03-10T00:00:00+08:00' };
  const form = { standing: 'in_review', id_checks_needed: 2 } as Parameters<typeof describeProgress>[0];

  expect(describeProgress(form, poll as unknown as Poll).advice?.zh).toMatch(/^请在.*3月9日.*以前/);
});
