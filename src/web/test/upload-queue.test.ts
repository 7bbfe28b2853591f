import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { queuedUploads, toUpload } from '../src/base/upload-queue.ts';

vi.stubGlobal('navigator', { language: 'zh-CN' });
vi.stubGlobal('document', { documentElement: {} });
const { json } = await import('../src/base/api.ts');

const server = vi.fn<typeof fetch>();
vi.stubGlobal('fetch', server);

const refuse = (status: number, code: string, retryAfter = ''): Response =>
  new Response(JSON.stringify({ code, title: code }), { status, headers: { 'Retry-After': retryAfter } });

/** Resolves to the response's body or to the error. */
const upload = (): Promise<unknown> =>
  json('claims/1/files', toUpload(new Blob(['photo']))).catch((error: unknown) => error);

beforeEach(() => {
  server.mockReset();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test('an upload is repeated after each Retry-After, and counts as queued meanwhile', async () => {
  server.mockResolvedValueOnce(refuse(503, 'busy', '2'));
  server.mockResolvedValueOnce(refuse(429, 'too_many_requests', '10'));
  server.mockResolvedValueOnce(new Response('{"id":"stored"}', { status: 201 }));
  const outcome = upload();

  await vi.advanceTimersByTimeAsync(1999);
  expect(server).toHaveBeenCalledTimes(1);
  expect(queuedUploads.value).toBe(1);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(server).toHaveBeenCalledTimes(2);
  await vi.advanceTimersByTimeAsync(1);

  expect(await outcome).toEqual({ id: 'stored' });
  expect(queuedUploads.value).toBe(0);
});

test('each attempt has its own time limit, and the upload gives up in the end', async () => {
  server.mockImplementation((_, options) =>
    options?.signal?.aborted ? Promise.reject(new Error('aborted')) : Promise.resolve(refuse(503, 'busy', '20')),
  );
  const outcome = upload();

  await vi.advanceTimersByTimeAsync(20 * 60_000);
  expect(await outcome).toMatchObject({ code: 'busy' });
  expect(server).toHaveBeenCalledTimes(61);
  expect(queuedUploads.value).toBe(0);
});

test.each([
  { status: 429, code: 'upload_quota', retryAfter: '' },
  { status: 503, code: 'disk_full', retryAfter: '60' },
])('$code is reported at once', async ({ status, code, retryAfter }) => {
  server.mockResolvedValueOnce(refuse(status, code, retryAfter));

  expect(await upload()).toMatchObject({ code });
});

test('a request without a file is not repeated', async () => {
  server.mockResolvedValueOnce(refuse(503, 'busy', '2'));

  await expect(json('claims', { body: {} })).rejects.toMatchObject({ code: 'busy' });
});
