import { saveIdentity } from '../../base/identity/identity.ts';
import { state, type Poll } from '../voting.ts';

/** Opens the ID check with the slip's flat filled in. The check then returns to this poll. */
export function startCheck(poll: Poll): void {
  if (state.flat) saveIdentity(poll.community, { unit: state.flat, name: '' });
  location.assign(`/e/${poll.community}#/check/${poll.id}`);
}
