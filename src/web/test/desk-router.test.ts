/** Checks that screens can be opened by URL. */
import { expect, it, vi } from 'vitest';

vi.stubGlobal('window', {});
vi.stubGlobal('location', { hash: '' });
vi.mock('vue-router', async (original) => {
  const library = await original<typeof import('vue-router')>();
  return { ...library, createWebHashHistory: library.createMemoryHistory };
});
vi.mock('../src/desk/today/TodayScreen.vue', () => ({ default: {} }));
vi.mock('../src/desk/lists/ListScreen.vue', () => ({ default: {} }));

it('opens a nested screen with its parameters and filter, and redirects unknown routes to the home screen', async () => {
  const { router } = await import('../src/desk/router.ts');
  await router.push('/c/c1/lists/l1?show=silent');
  expect(router.currentRoute.value).toMatchObject({
    params: { community: 'c1', id: 'l1' },
    query: { show: 'silent' },
    meta: { screen: { path: 'lists/:id' } },
  });
  await router.push('/c/c1/lists/l1/nothing');
  expect(router.currentRoute.value.path).toBe('/');
});
