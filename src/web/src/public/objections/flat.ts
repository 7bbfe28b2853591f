/**
 * Passes a flat from a published list to the objection form. It travels in the URL fragment, so the server never sees
 * it.
 */
import type { Address } from '../../base/identity/identity.ts';
import { linkTo } from '../place.ts';

/** Whether the flat is the objector's own. */
export type Whose = 'own' | 'other';

export const linkToObjection = (about: string, whose: Whose, { building, stair, room }: Address): string =>
  linkTo('objections', `${about}/${whose}/${JSON.stringify([building, stair, room])}`);

/** Reads what follows `#/objections/`: the topic, and the flat if there is one. */
export function readObjectionLink(more: string): { about: string; isOwn: boolean; flat: Address | undefined } {
  const [about = '', whose, ...rest] = more.split('/');
  return { about, isOwn: whose === 'own', flat: readFlat(rest.join('/')) };
}

function readFlat(text: string): Address | undefined {
  try {
    const [building, stair, room] = JSON.parse(text) as unknown[];
    return typeof building === 'string' && typeof stair === 'string' && typeof room === 'string'
      ? { building, stair, room }
      : undefined;
  } catch {
    return undefined;
  }
}
