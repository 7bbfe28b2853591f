/**
 * What waits for whoever is signed in, in their first communities and in the one that is open. Menu and first screen
 * show it.
 */
import { computed, shallowRef, watch } from 'vue';
import { useRoute } from 'vue-router';
import type { Refused } from '../base/api.ts';
import { asRefused, type Schema } from '../base/asked.ts';
import { remember, remembered } from '../base/memory.ts';
import { api, read } from './client.ts';
import { hasLapsed } from './road/lapse.ts';
import type { Role } from './screen.ts';
import { session } from './session.ts';

export const work = shallowRef<Schema<'Work'>>();

export type Task = Schema<'EstateTask'>;

/** The service's list of tasks for each estate that was read, or why it could not be read. */
const taskLists = shallowRef<
  Readonly<Record<string, { readonly list?: Schema<'EstateTasks'>; readonly problem?: Refused }>>
>({});
export const tasksOf = (estate: Schema<'CommunityWork'> | undefined): Schema<'EstateTasks'> | undefined =>
  estate && taskLists.value[estate.community]?.list;
export const problemOf = (estate: Schema<'CommunityWork'> | undefined): Refused | undefined =>
  estate && taskLists.value[estate.community]?.problem;

/** Whether a poll's days of voting have passed without its opening. */
export const hasLapsedIn = (estate: Schema<'CommunityWork'> | undefined, poll: string): boolean =>
  hasLapsed(tasksOf(estate)?.tasks ?? [], poll);

/** Whether a task waits for the reader, and so counts in a badge. */
export const isDue = ({ mine, urgency }: Task): boolean => mine && urgency !== 'optional';

/** The newest request for each estate's tasks, so that a slow answer does not replace a later one. */
const newestRequests = new Map<string, Promise<unknown>>();

/** Never fails: the other screens work without the list, and 今天 says what went wrong. */
export async function loadTasks(community: string): Promise<void> {
  const request = read(api.GET('/api/v1/communities/{community}/tasks', { params: { path: { community } } })).then(
    (list) => ({ list }),
    (reason: unknown) => ({ problem: asRefused(reason) }),
  );
  newestRequests.set(community, request);
  const answer = await request;
  if (newestRequests.get(community) === request || !taskLists.value[community])
    taskLists.value = { ...taskLists.value, [community]: answer };
}

/** Whoever has more communities finds the others by name. */
const PAGE_SIZE = 20;
/** The id of the community that the desk is to show, and of the one that `work` was read for. */
const [wanted, readFor] = [shallowRef(''), shallowRef('')];

/** Asks again. Call it after whatever may have finished a task. */
export async function loadWork(): Promise<void> {
  const first = await read(api.GET('/api/v1/work', { params: { query: { limit: PAGE_SIZE } } }));
  const community = wanted.value;
  const own =
    first.next && community
      ? (await read(api.GET('/api/v1/work', { params: { query: { community } } }))).communities
      : [];
  const communities = [
    ...own,
    ...first.communities.filter((one) => own.every((other) => other.community !== one.community)),
  ];
  const open = findEstate(communities, community);
  if (open) await loadTasks(open.community);
  // The reader has gone on to another community meanwhile.
  if (community !== wanted.value) return loadWork();
  work.value = { ...first, communities };
  readFor.value = community;
}

/** Whether the community that is open is still to be read. A screen would take another for it meanwhile. */
export const isPlaceAwaited = computed(
  () =>
    work.value?.next !== undefined &&
    readFor.value !== wanted.value &&
    work.value.communities.every((one) => one.community !== wanted.value),
);

/**
 * Calls `reload` whenever the reader opens another community: its tasks have to be read, and the first page of the work
 * may not have it.
 */
export function followPlace(reload: () => unknown): void {
  const route = useRoute();
  watch(
    () => String(route.params['community'] ?? chosen.value.community ?? ''),
    (id) => {
      wanted.value = id;
      if (work.value) reload();
    },
    { immediate: true },
  );
}

const [COMMUNITY, POLL] = ['yepiao.desk.community', 'yepiao.desk.poll'];
const chosen = shallowRef({ community: remembered(COMMUNITY), poll: remembered(POLL) });

/** Notes where somebody works, for the screens whose address names no community or no poll. */
export function choosePlace(community: string, poll = chosen.value.poll ?? ''): void {
  chosen.value = { community, poll };
  remember(COMMUNITY, community);
  remember(POLL, poll);
}

function findEstate(all: readonly Schema<'CommunityWork'>[], named: string): Schema<'CommunityWork'> | undefined {
  const find = (id: string | undefined) => all.find((one) => one.community === id);
  return find(named) ?? find(chosen.value.community) ?? all.find((one) => one.rehearsal_of === undefined) ?? all[0];
}

/** A poll that decided nothing makes way for any other. */
function listCurrentPolls({ polls }: Schema<'CommunityWork'>): Schema<'PollWork'>[] {
  const others = polls.filter((poll) => !poll.decided_nothing);
  return others.length > 0 ? others : polls.slice(-1);
}

/**
 * The community and the poll in the address, or else those chosen last, or else the first. A poll that has ended is not
 * among them.
 */
export function usePlace() {
  const route = useRoute();
  const param = (name: string): string => String(route.params[name] ?? '');
  const community = computed(() => findEstate(work.value?.communities ?? [], param('community')));
  const poll = computed(() => {
    if (param('poll')) return community.value?.polls.find((one) => one.poll === param('poll'));
    const current = community.value ? listCurrentPolls(community.value) : [];
    return current.find((one) => one.poll === chosen.value.poll) ?? current[0];
  });
  return { community, poll };
}

/** The roles of whoever is signed in, in a community. */
export function rolesIn(community: Schema<'CommunityWork'> | undefined): readonly Role[] {
  return [...((community?.roles ?? []) as Role[]), ...(session.me?.operator ? (['operator'] as const) : [])];
}

/** Whether whoever is signed in has a community only as one of their office's. Its overview says what waits there. */
export const isOnlySupervised = ({ office_staff: isOfOffice, roles }: Schema<'CommunityWork'>): boolean =>
  isOfOffice === true && roles.every((role) => role === 'supervisor');

/** Whether whoever is signed in belongs to the preparatory group 筹备组 of a community: as its chair or as a member. */
export const isInGroup = (community: Schema<'CommunityWork'> | undefined): boolean =>
  rolesIn(community).some((role) => role === 'chair' || role === 'member');

/** Whether 今天 is the day of one poll: the estate has no other business yet, or the reader only helps with polls. */
export function isAboutOnePoll(estate: Schema<'CommunityWork'> | undefined): boolean {
  const list = tasksOf(estate);
  if (!estate || !list || estate.polls.length === 0) return false;
  if (!isInGroup(estate) && !estate.roles.includes('supervisor')) return true;
  return listCurrentPolls(estate).length === 1 && list.lists.length === 0 && list.committee === undefined;
}
