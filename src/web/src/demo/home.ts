/** Signs the visitor in as an owner who has something to see in My Home. */
import { fetchDemo } from '../base/demo.ts';
import { useSession } from '../base/identity/session.ts';
import { chineseOnly } from '../i18n/text.ts';
import type { Progress } from './tour.ts';

/** The owner who answered the demo's survey and raised its issue (see `src/cli/demo/full/business.rs`). */
const OWNER = { unit: { building: '3', stair: '2', room: '102' }, name: chineseOnly('叶德怡') };

export async function signInOwner(progress: Progress): Promise<void> {
  await fetchDemo('demo/owner-sessions', OWNER);

  const session = useSession(progress.community);
  await session.renew();
  session.choose(session.remembered.find(({ name }) => name === OWNER.name)?.id);
}
