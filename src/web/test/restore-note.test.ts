/** Tests which backup restores are disclosed on the owners' pages. */
import { expect, it, vi } from 'vitest';
import { createSSRApp, type Component } from 'vue';
import { renderToString } from 'vue/server-renderer';

// The app reads the browser's language and sets the document's.
vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });

async function render(about: string, recent: boolean, since?: string): Promise<string> {
  const part: { readonly default: unknown } = await import('../src/community/parts/RestoreNote.vue');
  const community = { lost_periods: [{ from: '2026-02-27T19:30:00Z', until: '2026-02-28T06:00:00Z', recent }] };
  return renderToString(createSSRApp(part.default as Component, { community, about, since }));
}

it.each([
  ['list', '请查看自己的答复'],
  ['petition', '撤回的又算数了'],
])('a %s discloses any restore since it began, but not earlier ones', async (about, advice) => {
  const page = await render(about, false, '2026-02-20T00:00:00Z');
  expect(page).toMatch(/03:30 到 .*14:00 办的事可能没有保存下来/);
  expect(page).toContain(advice);
  expect(await render(about, true, '2026-02-28T06:00:01Z')).not.toContain('可能没有保存下来');
});

it('the community page mentions only recent restores', async () => {
  expect(await render('community', true)).toContain('可能没有保存下来');
  expect(await render('community', false)).not.toContain('可能没有保存下来');
});
