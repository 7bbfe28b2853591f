/** Tests that a form's photos are held even in browsers with faulty storage. */
import { afterEach, expect, it, vi } from 'vitest';
import { loadPhoto, storePhoto } from '../src/base/photo-store.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('holds a photo in memory if IndexedDB never answers', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const open = vi.fn(() => ({}));
  vi.stubGlobal('indexedDB', { open });

  const storing = storePhoto(new Blob(['deed']));
  await vi.waitUntil(() => open.mock.calls.length > 0);
  await vi.runAllTimersAsync();

  const photo = await loadPhoto(await storing);
  expect(await photo?.text()).toBe('deed');
});

it('holds a photo without Blob.arrayBuffer', async () => {
  const file = Object.assign(new Blob(['deed']), { arrayBuffer: undefined });

  const photo = await loadPhoto(await storePhoto(file));
  expect(await photo?.text()).toBe('deed');
});
