/** The poll that this page is about, and the service's time. */
import { computed, ref, shallowRef } from 'vue';
import { json, type Refused } from '../base/api.ts';
import { serviceNow } from '../base/service.ts';
import { asRefused, type Page, type RowOf, type Schema } from '../base/asked.ts';
import { pollId } from './place.ts';

export type Poll = Schema<'PublicPoll'> & {
  /** Whether a cancelled poll had been opened: then it has a log. */
  readonly opened?: boolean;
};

export const poll = shallowRef<Poll>();
export const problem = shallowRef<Refused>();

/** Path of something public about this poll. */
export const path = <Rest extends string>(rest: Rest): `polls/${string}/${Rest}` => `polls/${encodeURIComponent(pollId)}/${rest}`;
/** The same as an address, for links and pictures. */
export const address = (rest: string): string => `/api/v1/public/${path(rest)}`;

export async function load(): Promise<void> {
  try {
    const told = await json<Poll>(`polls/${encodeURIComponent(pollId)}`, { fresh: true });
    poll.value = told.state === 'cancelled' ? { ...told, opened: await wasOpened() } : told;
    problem.value = undefined;
  } catch (reason) {
    problem.value = asRefused(reason);
    if (problem.value.status === 404) poll.value = undefined;
  }
}

async function wasOpened(): Promise<boolean> {
  const { items } = await json<Page<RowOf<'/api/v1/public/polls/{poll}/steps'>>>(path('steps?limit=200'));
  return items.some(({ action }) => action === 'open');
}

const minutes = ref(0);
/** The service's time in milliseconds, updated every minute. */
export const now = computed(() => {
  void minutes.value;
  return serviceNow();
});

const MINUTE = 60_000;

/** Loads the poll now and each minute in which somebody looks at it. */
export function keepFresh(): void {
  void load();
  setInterval(() => {
    minutes.value += 1;
    if (document.visibilityState === 'visible') void load();
  }, MINUTE);
}
