/** Tests that the public rules describe this poll, and not everything that the law permits. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
vi.mock('../src/base/size.ts', () => ({}));
vi.mock('../src/public/place.ts', () => ({ linkTo: () => '' }));
vi.mock('../src/base/asked.ts', () => ({
  ask: () => ({ value: { rules: [{ key: 'channel', value: 'electronic_and_paper', basis: 'A', source: 'assumed' }] } }),
}));

it.each([false, true])('the rules offer electronic voting unless the poll is paper-only (%s)', async (isPaperOnly) => {
  const screen: { readonly default: unknown } = await import('../src/public/items/ItemsScreen.vue');
  const poll = { state: 'draft', convener: 'preparatory_group', items: [], rules: {}, paper_only: isPaperOnly };

  const page = await renderToString(createSSRApp(screen.default as Component, { poll }));

  expect(page).toContain(isPaperOnly ? '这次只用纸质选票' : '电子、纸质都可以');
  expect(page.includes('电子、纸质都可以')).toBe(!isPaperOnly);
});
