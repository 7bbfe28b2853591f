import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { signInAs } from '../src/base/demo.ts';
import type { Schema } from '../src/base/query.ts';
import { service } from '../src/base/service.ts';
import { bearer, session, waitForSignIn } from '../src/desk/session.ts';

vi.mock('../src/base/demo.ts', () => ({ signInAs: vi.fn() }));
vi.mock('../src/base/lang.ts', () => ({ tag: (): string => 'en' }));
vi.mock('../src/base/service.ts', () => ({ service: { demo: false }, noticeClock: vi.fn() }));
vi.mock('../src/desk/attempt.ts', () => ({ beginAttempt: (): string => 'attempt', endAttempt: vi.fn() }));
vi.mock('../src/desk/draft.ts', () => ({ forgetDrafts: vi.fn() }));

beforeEach(() => {
  vi.mocked(signInAs).mockReset();
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(JSON.stringify({ access_token: 'new', account: '1' }))));
  session.me = { id: '1', login: 'chair' } as Schema<'Me'>;
  session.interrupted = false;
});
afterEach(() => vi.unstubAllGlobals());

it('an expired demo session signs in again once, however many requests are waiting', async () => {
  service.demo = true;
  await Promise.all([waitForSignIn(), waitForSignIn()]);

  expect(signInAs).toHaveBeenCalledExactlyOnceWith('chair');
  expect(bearer()).toBe('new');
  expect(session.interrupted).toBe(false);
});

it('an expired session asks for the password outside the demo', () => {
  service.demo = false;
  void waitForSignIn();

  expect(signInAs).not.toHaveBeenCalled();
  expect(session.interrupted).toBe(true);
});
