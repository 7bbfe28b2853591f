/** Signs the visitor in as an owner who has something to see in My Home. */
import { fetchDemo } from '../base/demo.ts';
import { useSession } from '../base/identity/session.ts';
import { chineseOnly } from '../i18n/text.ts';
import { isOwnElection, type Progress } from './tour.ts';

/** The owner who answered the demo's survey and raised its issue (see `src/cli/demo/between.rs`). */
const OWNER = { unit: { building: '3', stair: '2', room: '102' }, name: chineseOnly('叶德怡') };
/** Stands in for a visitor who has not registered (see `src/cli/demo/neighbour.rs`). */
const NEIGHBOUR = { unit: { building: '1', stair: '1', room: '302' }, name: chineseOnly('邵永') };

export async function signInOwner(progress: Progress): Promise<void> {
  const owner = isOwnElection(progress) ? (progress.candidacy?.owner ?? NEIGHBOUR) : OWNER;
  await fetchDemo('demo/owner-sessions', owner);

  const session = useSession(progress.community);
  await session.renew();
  session.choose(session.remembered.find(({ name }) => name === owner.name)?.id);
}
