/** Explains failures on devices that cannot spare the 256 MiB that a key file's encryption needs. */
import { forget, remember, remembered } from '../base/memory.ts';
import { task } from '../guide/task.ts';
import { ParticipantError } from '../participants/trouble.ts';
import { isOutOfMemory } from '../participants/vault.ts';
import { TROUBLES } from './words.ts';

const WORKING_KEY = 'yepiao.trustee-working';

/** Runs work that needs a lot of memory. Phones often kill the tab instead of throwing, so it leaves a marker. */
export async function guardMemory<T>(work: () => Promise<T>): Promise<T> {
  remember(WORKING_KEY, 'yes');
  try {
    return await work();
  } catch (error) {
    throw isOutOfMemory(error) ? new ParticipantError(TROUBLES.lowMemory) : error;
  } finally {
    forget(WORKING_KEY);
  }
}

/** Tells the trustee if the tab was killed during such work. Call it once, when the page loads. */
export function reportInterruption(): void {
  if (remembered(WORKING_KEY)) task.trouble = TROUBLES.interrupted;
  forget(WORKING_KEY);
}
