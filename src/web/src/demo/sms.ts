/** The demo sends no SMS; its pages show the newest code instead. */
import { fetchDemo } from '../base/demo.ts';
import { remember, remembered } from '../base/memory.ts';

export interface Sms {
  readonly id: string;
  readonly text: string;
  readonly code: string;
}

/** The storage key for the ID of the last dismissed message. */
const DISMISSED_KEY = 'yepiao.demo.sms';

const loadNewest = async (): Promise<Sms | null> => (await (await fetchDemo('demo/sms')).json()) as Sms | null;

/** Dismisses all messages sent so far. */
export async function forgetSms(): Promise<void> {
  remember(DISMISSED_KEY, (await loadNewest())?.id ?? '');
}

/** Dismisses existing messages on a tab's first page load, since they belong to the simulated voters. */
export async function dismissSimulatedSms(): Promise<void> {
  if (remembered(DISMISSED_KEY) === undefined) await forgetSms();
}

export async function loadSms(): Promise<Sms | undefined> {
  const newest = await loadNewest();
  return newest && newest.id !== remembered(DISMISSED_KEY) ? newest : undefined;
}
