/** Tests that a poll's public page offers only what its stage and voting method allow. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
vi.mock('../src/public/place.ts', () => ({ pollId: 'p', place: {}, linkTo: (part: string) => `#/${part}` }));
vi.mock('../src/public/wide.ts', () => ({ isWide: true }));
// These screens are rendered from their props alone, as if every request had returned nothing.
vi.mock('../src/base/asked.ts', () => ({ ask: () => ({ waiting: false }) }));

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
  ['overview', () => import('../src/public/home/HomeScreen.vue')],
  ['voting guide', () => import('../src/public/vote/VoteScreen.vue')],
  ['turnout screen', () => import('../src/public/turnout/TurnoutScreen.vue')],
])('the %s mentions phones unless the poll is paper-only', async (_, load) => {
  expect(await render(load(), { poll: POLL })).toContain('手机');
  expect(await render(load(), { poll: { ...POLL, paper_only: true } })).not.toMatch(/手机|通知单/);
});

it.each([false, true])(
  'a ballot request mentions phone voting only if it exists (paper-only: %s)',
  async (isPaperOnly) => {
    const poll = { ...POLL, paper_only: isPaperOnly };
    const form = await render(import('../src/base/requests/RequestForm.vue'), { poll, ways: ['paper'] });
    expect(form).toContain('计票人可能认出');
    expect(form.includes('不如手机')).toBe(!isPaperOnly);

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
