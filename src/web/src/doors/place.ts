/** Stores the current screen in the browser history, so that the Back button works and a reload keeps the screen. */
import { shallowRef } from 'vue';

interface Place {
  readonly poll?: string;
  readonly list?: string;
  /** Identifies a stairwell by its first voter. */
  readonly stair?: number | string;
  /** A screen on top of the one that the other fields name. */
  readonly step?: 'scan' | 'call' | undefined;
  /** The voter's number in a poll, or their key in a consultation. */
  readonly door?: number | string;
}

const current = (): Place => (history.state as Place | null) ?? {};
export const place = shallowRef(current());
addEventListener('popstate', () => (place.value = current()));

export function goTo(target: Place): void {
  // The home screen is also the fallback for screens that no longer exist, so navigating from it discards the old
  // state.
  history.pushState(target.poll || target.list ? target : { ...place.value, step: undefined, ...target }, '');
  place.value = current();
  scrollTo(0, 0);
}

export const goBack = (): Promise<unknown> =>
  new Promise((resolve) => {
    addEventListener('popstate', resolve, { once: true });
    history.back();
  });
