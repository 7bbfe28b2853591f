/**
 * Loads the user's communities and pending tasks for the menu and the Today screen. It covers the first page of
 * communities plus the selected one.
 */
import { computed, shallowRef, watch } from 'vue';
import { useRoute } from 'vue-router';
import type { Refused } from '../base/api.ts';
import { remember, remembered } from '../base/memory.ts';
import { asRefused, type Schema } from '../base/query.ts';
import { api } from './client.ts';
import { hasLapsed } from './timeline/lapse.ts';
import type { Role } from './screen.ts';
import { session } from './session.ts';

export const work = shallowRef<Schema<'Work'>>();

export type Task = Schema<'EstateTask'>;

/** The task list of each loaded community, or the error from loading it. */
const taskLists = shallowRef<
  Readonly<Record<string, { readonly list?: Schema<'EstateTasks'>; readonly problem?: Refused }>>
>({});
export const tasksOf = (communityWork: Schema<'CommunityWork'> | undefined): Schema<'EstateTasks'> | undefined =>
  communityWork && taskLists.value[communityWork.community]?.list;
export const problemOf = (communityWork: Schema<'CommunityWork'> | undefined): Refused | undefined =>
  communityWork && taskLists.value[communityWork.community]?.problem;

/** Whether a poll's voting period has passed without the poll being opened. */
export const hasLapsedIn = (communityWork: Schema<'CommunityWork'> | undefined, poll: string): boolean =>
  hasLapsed(tasksOf(communityWork)?.tasks ?? [], poll);

/** Whether a task needs the user's attention, and so counts towards a badge. */
export const isDue = ({ mine, urgency }: Task): boolean => mine && urgency !== 'optional';

/** The latest task request for each community, so that a slow response cannot overwrite a newer one. */
const newestRequests = new Map<string, Promise<unknown>>();

/** Never throws. The Today screen shows the error, and the other screens work without the task list. */
export async function loadTasks(community: string): Promise<void> {
  const request = api.GET('/api/v1/communities/{community}/tasks', { params: { path: { community } } }).then(
    (list) => ({ list }),
    (reason: unknown) => ({ problem: asRefused(reason) }),
  );
  newestRequests.set(community, request);

  const answer = await request;
  if (newestRequests.get(community) === request || !taskLists.value[community])
    taskLists.value = { ...taskLists.value, [community]: answer };
}

/** Users with more communities than this find the rest by searching. */
const PAGE_SIZE = 20;
/** The id of the community that the console should show. */
const selectedId = shallowRef('');
/** The id of the community that was selected when `work` was loaded. */
const loadedId = shallowRef('');

/** Reloads the communities and tasks. Call this after any action that may have completed a task. */
export async function loadWork(): Promise<void> {
  const firstPage = await api.GET('/api/v1/work', { params: { query: { limit: PAGE_SIZE } } });
  const community = selectedId.value;
  const selected =
    firstPage.next && community
      ? (await api.GET('/api/v1/work', { params: { query: { community } } })).communities
      : [];
  const communities = [
    ...selected,
    ...firstPage.communities.filter((entry) => selected.every((other) => other.community !== entry.community)),
  ];

  const open = findCommunity(communities, community);
  if (open) await loadTasks(open.community);

  // Start again if the user switched community during the requests.
  if (community !== selectedId.value) return loadWork();
  work.value = { ...firstPage, communities };
  loadedId.value = community;
}

/** Whether the selected community is still loading. Until then, screens would fall back to the wrong community. */
export const isCommunityLoading = computed(
  () =>
    work.value?.next !== undefined &&
    loadedId.value !== selectedId.value &&
    work.value.communities.every((entry) => entry.community !== selectedId.value),
);

/** Calls `reload` when the user switches community. Its tasks must be loaded, and it may not be on the first page. */
export function followPlace(reload: () => unknown): void {
  const route = useRoute();
  watch(
    () => String(route.params['community'] ?? chosen.value.community ?? ''),
    (id) => {
      selectedId.value = id;
      if (work.value) reload();
    },
    { immediate: true },
  );
}

const COMMUNITY_KEY = 'yepiao.desk.community';
const POLL_KEY = 'yepiao.desk.poll';
const chosen = shallowRef({ community: remembered(COMMUNITY_KEY), poll: remembered(POLL_KEY) });

/** Remembers the current community and poll, for screens whose URL does not include them. */
export function choosePlace(community: string, poll = chosen.value.poll ?? ''): void {
  chosen.value = { community, poll };
  remember(COMMUNITY_KEY, community);
  remember(POLL_KEY, poll);
}

function findCommunity(
  all: readonly Schema<'CommunityWork'>[],
  preferredId: string,
): Schema<'CommunityWork'> | undefined {
  const find = (id: string | undefined) => all.find((entry) => entry.community === id);
  return (
    find(preferredId) ?? find(chosen.value.community) ?? all.find((entry) => entry.rehearsal_of === undefined) ?? all[0]
  );
}

/** Leaves out polls that reached no decision. If there are no others, returns the latest of them. */
function listCurrentPolls({ polls }: Schema<'CommunityWork'>): Schema<'PollWork'>[] {
  const others = polls.filter((poll) => !poll.decided_nothing);
  return others.length > 0 ? others : polls.slice(-1);
}

/** A filed poll is listed as running again while a ruling on it is pending, but its election is over. */
const isElectionRunning = ({ is_election: isElection, state }: Schema<'RunningPoll'>): boolean =>
  isElection && state !== 'final' && state !== 'filed';

/**
 * Lists the polls whose timeline the Today screen can show. An election takes precedence over the community's other
 * business until its result is final. If the list is empty, the screen is about the whole community.
 */
export function listTodayPolls(communityWork: Schema<'CommunityWork'> | undefined): Schema<'PollWork'>[] {
  if (!communityWork) return [];

  const current = listCurrentPolls(communityWork);
  if (isAboutOnePoll(communityWork)) return current;

  const elections = tasksOf(communityWork)?.polls.filter(isElectionRunning) ?? [];
  return elections.flatMap(({ id }) => current.filter(({ poll }) => poll === id));
}

/**
 * Returns the community and poll from the URL, falling back to the last selected and then to the first. Finished polls
 * are excluded. The tasks and roles are those in that community.
 */
export function usePlace() {
  const route = useRoute();
  const param = (name: string): string => String(route.params[name] ?? '');
  const community = computed(() => findCommunity(work.value?.communities ?? [], param('community')));
  const poll = computed(() => {
    if (param('poll')) return community.value?.polls.find((entry) => entry.poll === param('poll'));
    if (!community.value) return undefined;

    const todayPolls = route.path === '/' ? listTodayPolls(community.value) : [];
    const polls = todayPolls.length > 0 ? todayPolls : listCurrentPolls(community.value);
    return polls.find((entry) => entry.poll === chosen.value.poll) ?? polls[0];
  });

  const roles = computed(() => rolesIn(community.value));
  const hasRole = (...wanted: Role[]): boolean => roles.value.some((role) => wanted.includes(role));
  return {
    community,
    poll,
    taskList: computed(() => tasksOf(community.value)),
    roles,
    hasRole,
    isChair: computed(() => hasRole('chair')),
    isInGroup: computed(() => isInGroup(community.value)),
  };
}

/** Returns the user's roles in a community. */
export function rolesIn(community: Schema<'CommunityWork'> | undefined): readonly Role[] {
  return [...((community?.roles ?? []) as Role[]), ...(session.me?.operator ? (['operator'] as const) : [])];
}

/** Whether the user's only link to a community is through their office, whose overview already shows its tasks. */
export const isOnlySupervised = ({ office_staff: isOfficeStaff, roles }: Schema<'CommunityWork'>): boolean =>
  isOfficeStaff === true && roles.every((role) => role === 'supervisor');

/** Whether the user is the chair or a member of the community's preparatory group (筹备组). */
export const isInGroup = (community: Schema<'CommunityWork'> | undefined): boolean =>
  rolesIn(community).some((role) => role === 'chair' || role === 'member');

/** Whether one poll is all that concerns the user, because nothing else is going on or they only help with polls. */
export function isAboutOnePoll(communityWork: Schema<'CommunityWork'> | undefined): boolean {
  const list = tasksOf(communityWork);
  if (!communityWork || !list || communityWork.polls.length === 0) return false;
  if (!isInGroup(communityWork) && !communityWork.roles.includes('supervisor')) return true;
  return listCurrentPolls(communityWork).length === 1 && list.lists.length === 0 && list.committee === undefined;
}
