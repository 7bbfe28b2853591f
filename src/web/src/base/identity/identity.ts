/** Who an owner says that they are, and the SMS code that proves it. */
import { forget, remember, remembered } from '../memory.ts';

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
 * What can help when no code comes. `later_phone` is a change of number where the numbers are frozen; `call` rings the
 * poll's contact.
 */
export type OtherWay = 'phone' | 'later_phone' | 'away' | 'paper' | 'call';

/** For an act that the staff cannot take on paper or from a proxy. */
export const PHONE_WAYS: readonly OtherWay[] = ['phone', 'call'];

/** Fills the parts that the service leaves out. Without an argument, it gives the value of an empty field. */
export const toAddress = ({ building = '', stair = '', room = '' }: Partial<Address> = {}): Address => ({
  building,
  stair,
  room,
});

/**
 * The first of a form's complaints that is about the flat. `within` leads to its parts in what was sent, e.g. `unit/`.
 */
export const findFlatComplaint = (wrong: Readonly<Record<string, string>>, within = 'unit/'): string | undefined =>
  wrong[`${within}room`] ?? wrong[`${within}building`] ?? wrong[`${within}stair`] ?? wrong['unit'];

const toKey = (community: string): string => `yepiao.identity.${community}`;

/**
 * The flat and name that this tab last gave, on any page of the estate, so that no form asks twice. Empty if there are
 * none.
 */
export function loadIdentity(community: string): ClaimedIdentity {
  try {
    const { unit, name = '' } = JSON.parse(remembered(toKey(community)) ?? '{}') as Partial<ClaimedIdentity>;
    return { unit: toAddress(unit), name };
  } catch {
    return { unit: toAddress(), name: '' };
  }
}

export const saveIdentity = (community: string, { unit, name }: ClaimedIdentity): void =>
  remember(toKey(community), JSON.stringify({ unit, name }));

export const clearIdentity = (community: string): void => forget(toKey(community));
