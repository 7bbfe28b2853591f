import { afterEach, expect, test, vi } from 'vitest';
import { openBallot } from '../src/ballot-module/index.ts';

// The browser test of the same name covers the slip and the cryptography.
vi.mock('../src/vote/slip.ts', () => ({ parseSlip: () => ({ poll: 'poll', credential: '', serial: '' }) }));
vi.mock('../src/vote/work/engine.ts', () => ({
  Engine: class {
    prepare = () => ({ questions: [] });
    prove = () => ({});
  },
}));

afterEach(() => vi.unstubAllGlobals());

/** Calls `sendCode` on a service that adds `fields` to its usual response. */
async function requestCode(fields: object): Promise<unknown> {
  const responses: Record<string, object> = {
    poll: { struck: [] },
    'cast-sessions': { session: 'secret', voter: {}, levels: ['sms'] },
    code: { phone: '138****5678', wait_seconds: 0, ...fields },
  };
  vi.stubGlobal('fetch', (url: string) => Promise.resolve(Response.json(responses[url.split('/').pop()!] ?? {})));

  const ballot = await openBallot('https://vote.example/v/poll#slip');
  return ballot.sendCode();
}

test('sendCode returns only the number and the delay if the code was sent', async () => {
  expect(await requestCode({})).toStrictEqual({ phone: '138****5678', waitSeconds: 0 });
});

test.each(['no_provider', 'outage'])('sendCode reports %s without throwing', async (reason) => {
  expect(await requestCode({ sms_unavailable: reason })).toStrictEqual({
    phone: '138****5678',
    waitSeconds: 0,
    smsUnavailable: reason,
  });
});
