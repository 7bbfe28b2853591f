/**
 * What opens a registration or a nomination: its number, and its secret or a pass. As a link it stands behind `#`, which never goes to the
 * service, and is taken out of the address bar as soon as the page has read it.
 */
import { computed, reactive, type WritableComputedRef } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { linkTo, place } from '../place.ts';

export interface Kept {
  readonly number: string;
  readonly secret: string;
}

/** From the address, and out of it. */
function takeKept(part: string, more: string): Kept | undefined {
  const at = more.indexOf('.');
  if (at <= 0) return undefined;
  history.replaceState(null, '', `${location.pathname}${linkTo(part)}`);
  return { number: more.slice(0, at), secret: more.slice(at + 1) };
}

/** What this tab has opened, by a link or by handing it in. It outlives a reload, because a phone may throw the page away for its camera. */
export function useKept(part: string, more = ''): WritableComputedRef<Kept | undefined> {
  const tab = reactive({ number: '', secret: '' });
  keepDraft(`${part}.own`, tab);
  Object.assign(tab, takeKept(part, more));
  return computed({
    get: () => (tab.secret ? { ...tab } : undefined),
    set: (kept) => void Object.assign(tab, { number: kept?.number ?? '', secret: kept?.secret ?? '' }),
  });
}

/** The full address that opens it again on this screen. */
export const linkToKept = ({ number, secret }: Kept): string => location.origin + location.pathname + linkTo(place.value.part, `${number}.${secret}`);

export const withSecret = ({ secret }: Kept): Readonly<Record<string, string>> => ({ 'Yepiao-Secret': secret });
