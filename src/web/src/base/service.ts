/** Whether the service is a demo or has a clock that was set: neither may be mistaken for a real vote. */
import { reactive } from '@vue/reactivity';
import type { Schema } from './asked.ts';
import { remember, remembered } from './memory.ts';

const DEMO_BALLOT = 'yepiao.demo.ballot';

/** Filled by the first answer of the service. */
export const service = reactive({
  /** Whether everything here is a demonstration. */
  demo: false,
  /** The service's time where its clock can be set (RFC 3339), else empty. */
  clock: '',
  /** The tracker of the ballot that the demo's visitor cast, or nothing. */
  ballot: remembered(DEMO_BALLOT) ?? '',
  /** The estate that the desk shows, which the demo's tour may not be about. */
  community: '',
  /** The poll that the demo's tour counts by itself. */
  tourPoll: '',
  /** What the SMS of this service can do; unknown until it has answered. */
  sms: undefined as Schema<'SmsInfo'> | undefined,
});

/** The header that every answer has where the clock can be set. */
export function noticeClock(header: string | null): void {
  if (header !== null) service.clock = header;
}

/** Asks the service. Where it does not answer, the page says so at its next request. */
export async function learnAboutService(): Promise<void> {
  try {
    const response = await fetch('/api/v1/public/service', { credentials: 'omit' });
    noticeClock(response.headers.get('yepiao-test-clock'));
    if (!response.ok) return;
    const told: { demo?: unknown; sms?: Schema<'SmsInfo'> } = await response.json();
    service.demo = told.demo === true;
    service.sms = told.sms;
  } catch {
    // Without a network.
  }
}

/** The service's time in milliseconds, where its clock can be set; else this computer's. Only for "days left": the service decides what may be done when. */
export const serviceNow = (): number => Date.parse(service.clock) || Date.now();

/** In the demo the visitor's own ballot is kept in the tab, so that the auditor's page can look for it. */
export function keepDemoBallot(tracker: string): void {
  if (!service.demo) return;
  service.ballot = tracker;
  remember(DEMO_BALLOT, tracker);
}

export const demoBallot = (): string => service.ballot;
