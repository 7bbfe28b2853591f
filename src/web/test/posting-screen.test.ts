/** Tests what staff are told to post beside a notice. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
vi.stubGlobal('location', { href: '' });
vi.mock('../src/base/query.ts', () => ({ useQuery: () => ({ value: [{ place: '北门', missing: ['n'] }] }) }));
vi.mock('../src/base/parts/AskedPart.vue', () => ({ default: () => null }));
vi.mock('../src/desk/notices/DroppedPlaces.vue', () => ({ default: () => null }));
vi.mock('../src/desk/notices/FinalText.vue', () => ({ default: () => null }));
vi.mock('../src/desk/client.ts', () => ({}));
vi.mock('../src/desk/work.ts', () => ({ usePlace: () => ({}) }));

it.each([
  { kind: 'result', postsChoices: true, isAsked: true },
  { kind: 'result', postsChoices: false, isAsked: false },
  { kind: 'roll', postsChoices: true, isAsked: false },
])('each home’s choice is posted only with a result, where the law requires it: %o', async (given) => {
  const screen: { readonly default: unknown } = await import('../src/desk/notices/PostingPart.vue');
  const app = createSSRApp(screen.default as Component, {
    community: 'c',
    poll: { id: 'p', posts_choices: given.postsChoices },
    notices: [{ id: 'n', kind: given.kind, corrected_by: [] }],
    canEdit: false,
    canPost: true,
  });
  app.component('RouterLink', () => null);

  expect((await renderToString(app)).includes('按房号另抄一份')).toBe(given.isAsked);
});
