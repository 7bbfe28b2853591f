/** An owner's claimed identity, and the SMS code that proves it. */
import { forget, parseStored, remember, remembered } from '../memory.ts';

export interface Address {
  readonly building: string;
  readonly stair: string;
  readonly room: string;
}

export interface ClaimedIdentity {
  readonly unit: Address;
  readonly name: string;
}

export interface IdentityProof extends ClaimedIdentity {
  readonly challenge: string;
  readonly code: string;
}

/**
 * A fallback option for when no code arrives. `later_phone` changes the number for future polls, because the current
 * poll's numbers are frozen. `call` phones the poll's contact.
 */
export type FallbackOption = 'phone' | 'later_phone' | 'away' | 'paper' | 'call';

/** The fallback options for actions that cannot be done on paper or by proxy. */
export const PHONE_FALLBACKS: readonly FallbackOption[] = ['phone', 'call'];

/** Fills in the address parts that the API omits. Returns an empty address if called without an argument. */
export const toAddress = ({ building = '', stair = '', room = '' }: Partial<Address> = {}): Address => ({
  building,
  stair,
  room,
});

/**
 * Returns the first validation error about the flat. `within` is the address's path in the request, such as `unit/`.
 */
export const findFlatError = (wrong: Readonly<Record<string, string>>, within = 'unit/'): string | undefined =>
  wrong[`${within}room`] ?? wrong[`${within}building`] ?? wrong[`${within}stair`] ?? wrong['unit'];

const toKey = (community: string): string => `yepiao.identity.${community}`;

/**
 * Loads the flat and name last entered in this tab for the community, so that no form asks twice. Both default to
 * empty.
 */
export function loadIdentity(community: string): ClaimedIdentity {
  const { unit, name = '' } = parseStored<Partial<ClaimedIdentity>>(remembered(toKey(community))) ?? {};
  return { unit: toAddress(unit), name };
}

export const saveIdentity = (community: string, { unit, name }: ClaimedIdentity): void =>
  remember(toKey(community), JSON.stringify({ unit, name }));

export const clearIdentity = (community: string): void => forget(toKey(community));
