/** What the registration screens know about the community and this browser, and the calls that they make. */
import { shallowReactive } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { groupedSerial } from '../../base/figures.ts';
import { loadOffer, type CheckOffer } from '../../base/identity/check/offer.ts';
import {
  forgetRegistration,
  listRegistrations,
  withKey,
  type HeldRegistration,
} from '../../base/identity/registrations.ts';
import type { Schema } from '../../base/query.ts';
import { hasPublicAddress, serviceKnown } from '../../base/service.ts';
import { toClaimRoute } from '../claims/claims.ts';
import type { Kept } from '../parts/kept.ts';
import { listReceipts, removeReceipt } from '../parts/receipts.ts';

export type Enrolment = Schema<'EnrolmentState'>;

export interface Registration extends HeldRegistration {
  /** With its hyphen, as on the receipt. */
  readonly number: string;
  /** Empty once the registration has moved to another phone. */
  readonly name: string;
  readonly enrolment: Enrolment;
}

export interface Registry {
  readonly community: string;
  readonly offer: CheckOffer;
  /** The running poll that is closest to voting. */
  readonly poll: Schema<'PublicPoll'> | undefined;
  /** Newest first. */
  held: readonly Registration[];
}

/** The server lists no more than this. */
export const MAX_HELD = 4;
export const APPROVALS_WITHOUT_SLIP = 2;

async function listHeld(community: string): Promise<Registration[]> {
  return (await listRegistrations(community)).flatMap(({ key, claim }) => {
    const { enrolment, number } = claim;
    return enrolment ? [{ key, claim, enrolment, number: groupedSerial(number), name: enrolment.own?.name ?? '' }] : [];
  });
}

export async function loadRegistry(community: string): Promise<Registry> {
  const [offer, held] = await Promise.all([loadOffer(community), listHeld(community), serviceKnown()]);
  const poll = offer.poll ? await fetchJson(`polls/${encodeURIComponent(offer.poll)}`, { fresh: true }) : undefined;
  return shallowReactive({ community, offer, poll, held });
}

export async function refresh(registry: Registry): Promise<void> {
  registry.held = await listHeld(registry.community);
}

/** Whether registering can lead to a vote by phone. If not, it can only correct the roll. */
export const enrolsPhones = ({ offer }: Registry): boolean =>
  hasPublicAddress() && (offer.takes_photos || offer.opens_ballot);

export const findHeld = ({ held }: Registry, number: string): Registration | undefined =>
  held.find((registration) => registration.number === groupedSerial(number));

export const findReceipt = ({ community }: Registry, { number }: Registration): Kept | undefined =>
  listReceipts(community).find((receipt) => groupedSerial(receipt.number) === number);

export const needsNoSlip = ({ offer }: Registry, { enrolment }: Registration): boolean =>
  offer.gives_links && enrolment.stage === 'enrolled' && enrolment.live_approvals >= APPROVALS_WITHOUT_SLIP;

export async function changeWay(registry: Registry, registration: Registration, way: Enrolment['way']): Promise<void> {
  const route = `${toClaimRoute(registration)}/way` as const;
  await fetchJson(route, { method: 'PUT', body: { way }, headers: withKey(registration) });
  await refresh(registry);
}

/** Removes the registration's key and receipt from this browser. */
export async function leave(registry: Registry, registration: Registration): Promise<void> {
  await forgetRegistration(registration.number, registration.key);
  removeReceipt(registry.community, findReceipt(registry, registration)?.secret ?? '');
  registry.held = registry.held.filter(({ number }) => number !== registration.number);
}

export async function withdraw(registry: Registry, registration: Registration): Promise<void> {
  await fetchJson(toClaimRoute(registration), { method: 'DELETE', headers: withKey(registration) });
  await leave(registry, registration);
}
