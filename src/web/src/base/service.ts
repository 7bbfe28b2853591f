/** The service's time, and whether it is a demo or has a test clock: neither may be mistaken for a real vote. */
import { reactive } from '@vue/reactivity';
import type { Schema } from './asked.ts';
import { remember, remembered } from './memory.ts';

const DEMO_BALLOT = 'yepiao.demo.ballot';

/** Filled by the first answer of the service. */
export const service = reactive({
  /** Whether everything here is a demonstration. */
  demo: false,
  /** Whether this demonstration is `yepiao tour`. */
  isTour: false,
  /** Whether this is a new installation, in which nobody can sign in yet. */
  needsFirstAccount: false,
  /** The service's time where its clock can be set (RFC 3339), else empty. */
  clock: '',
  /** Milliseconds by which the service's clock is ahead of this device's. */
  offset: 0,
  /** The tracker of the ballot that the demo's visitor cast, or nothing. */
  ballot: remembered(DEMO_BALLOT) ?? '',
  /** The estate that the desk shows, which the demo's tour may not be about. */
  community: '',
  /** The poll that the demo's tour counts by itself. */
  tourPoll: '',
  /** What the SMS of this service can do; unknown until it has answered. */
  sms: undefined as Schema<'SmsInfo'> | undefined,
  hasPublicAddress: true,
  /** Whether the service runs as `yepiao desktop`. */
  isDesktop: false,
});

/** Whether the service has an SMS provider. Like the next two, it is true until the service has answered. */
export const hasSms = (): boolean => service.sms?.available !== false;

/** Whether the service sends reminders, slips and confirmations as well as codes. */
export const sendsNotices = (): boolean => hasSms() && !service.sms?.codes_only;

/** Whether owners' phones can reach the service. */
export const hasPublicAddress = (): boolean => service.hasPublicAddress;

/** Smaller differences come from latency and from the `Date` header's whole seconds. */
const CLOCK_TOLERANCE_MS = 3000;

/** Learns the service's time from a response. `isFresh` says that the request bypassed the browser's cache. */
export function noticeClock({ headers }: Response, isFresh = false): void {
  service.clock = headers.get('yepiao-test-clock') ?? service.clock;

  // A cached response keeps its original date.
  if (!isFresh && headers.get('cache-control') !== 'no-store') return;

  const offset = Date.parse(headers.get('date') ?? '') - Date.now();
  if (Math.abs(offset - service.offset) > CLOCK_TOLERANCE_MS) service.offset = offset;
}

/** Asks the service. Where it does not answer, the page says so at its next request. */
async function learnAboutService(): Promise<void> {
  try {
    const response = await fetch('/api/v1/public/service', { credentials: 'omit' });
    noticeClock(response);
    if (!response.ok) return;
    const told: Partial<Schema<'Service'>> = await response.json();
    service.isTour = response.headers.has('yepiao-tour');
    service.demo = told.demo === true;
    service.isDesktop = told.desktop === true;
    service.sms = told.sms;
    service.hasPublicAddress = told.has_public_address !== false;
    service.needsFirstAccount = told.needs_first_account === true;
  } catch {
    // Without a network.
  }
}

let pendingRequest: Promise<void> | undefined;

/** Resolves once `service` is filled in. After a failed request, the next call tries again. */
export async function serviceKnown(): Promise<void> {
  if (service.sms) return;

  await (pendingRequest ??= learnAboutService());
  pendingRequest = undefined;
}

/** The service's time in milliseconds. Use it for every date and deadline, because a phone's clock can be days off. */
export const serviceNow = (): number => Date.parse(service.clock) || Date.now() + service.offset;

/** In the demo the visitor's own ballot is kept in the tab, so that the auditor's page can look for it. */
export function keepDemoBallot(tracker: string): void {
  if (!service.demo) return;
  service.ballot = tracker;
  remember(DEMO_BALLOT, tracker);
}

export const demoBallot = (): string => service.ballot;
