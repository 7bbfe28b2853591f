/**
 * The head of the log that this device saw last, to check at the next visit that the log only grew. It says nothing about a person.
 * Without storage the check is left out.
 */
import { readFromDevice, saveOnDevice } from '../../base/device-memory.ts';

const KEY = 'yepiao.head.';

export const headSeen = (poll: string): string | undefined => readFromDevice(KEY + poll);

export const sawHead = (poll: string, note: string): void => void saveOnDevice(KEY + poll, note);
