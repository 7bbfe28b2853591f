/** Signs the visitor in as an owner, in the way that every owner takes. */
import { said } from '../audit/said.ts';
import { fetchJson, offline } from '../base/api.ts';
import { useSession } from '../base/identity/session.ts';
import { forgetSms, loadSms } from './sms.ts';

/** The one who has answered the survey and raised the issue (`src/cli/demo/between.rs`). */
const OWNER = { unit: { building: '3', stair: '2', room: '102' }, name: said('叶德怡', 'Ye Deyi').zh };
const INTERVAL = 200;
const MAX_ATTEMPTS = 100;

async function waitForCode(): Promise<string> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    const sms = await loadSms();
    if (sms) return sms.code;
    await new Promise((resolve) => setTimeout(resolve, INTERVAL));
  }
  throw offline();
}

export async function signInOwner(community: string): Promise<void> {
  const session = useSession(community);
  await session.findOwner();
  const known = session.remembered.find(({ name }) => name === OWNER.name);
  if (known) return session.choose(known.id);
  await forgetSms();
  const { challenge } = await fetchJson(`communities/${community}/owner/code`, { body: OWNER });
  await session.signIn({ ...OWNER, challenge, code: await waitForCode() }, true, () => ({}));
  await forgetSms();
}
