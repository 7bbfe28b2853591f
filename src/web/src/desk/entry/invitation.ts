/**
 * Reads a one-time link's secret from the fragment of `/invite`. The secret is removed from the address bar before
 * anything else runs, so that it cannot be copied or mistaken for a route. It is stored for the tab to survive a
 * reload.
 */
import { ref, watch } from 'vue';
import { takeFragment } from '../../base/link.ts';
import { forget, remember, remembered } from '../../base/memory.ts';

const KEY = 'yepiao.desk.invitation';
const isInvitation = /^\/invite\/?$/.test(location.pathname);
/** The secret, or empty if no link was opened or the user has finished with it. */
export const invitation = ref(isInvitation ? takeFragment() : (remembered(KEY) ?? ''));
/** Whether the invitation is to a community that has a committee. */
export const isInvitedToCommittee = ref(false);

watch(invitation, (secret) => (secret ? remember(KEY, secret) : forget(KEY)), { immediate: true, flush: 'sync' });

/** Once a link is used, a reload must not open it again. The page reloads itself when somebody else signs in. */
export const forgetUsedInvitation = (): void => forget(KEY);

if (isInvitation) history.replaceState(null, '', '/desk');
