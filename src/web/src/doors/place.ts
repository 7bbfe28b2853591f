/**
 * Which screen is shown. It lives in the browser's history, so that the phone's own back key works and a reload stays
 * where it was.
 */
import { shallowRef } from 'vue';

interface Place {
  readonly poll?: string;
  readonly list?: string;
  /** The stair's first voter. */
  readonly stair?: number | string;
  readonly scans?: true;
  /** A voter: by number in a poll, by key in a list. */
  readonly door?: number | string;
}

const current = (): Place => (history.state as Place | null) ?? {};
export const place = shallowRef(current());
addEventListener('popstate', () => (place.value = current()));

export function goTo(deeper: Place): void {
  // The first screen also stands in for a place that is gone, of which nothing may be carried on.
  history.pushState(deeper.poll || deeper.list ? deeper : { ...place.value, ...deeper }, '');
  place.value = current();
  scrollTo(0, 0);
}

export const goBack = (): Promise<unknown> =>
  new Promise((resolve) => {
    addEventListener('popstate', resolve, { once: true });
    history.back();
  });
