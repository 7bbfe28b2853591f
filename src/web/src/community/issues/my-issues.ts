/** Stores the issues raised on this device. It uses `localStorage`, because an answer takes days. */
import { readFromDevice, saveOnDevice } from '../../base/device-memory.ts';

const MAX_STORED_ISSUES = 10;
const storageKey = (community: string): string => `yepiao.issues.${community}`;

/** Newest first. Each entry is a number, which may be followed by a colon and the issue's secret. */
const readEntries = (community: string): string[] => readFromDevice(storageKey(community))?.split(',') ?? [];

/** Newest first. */
export const listMyIssues = (community: string): number[] =>
  readEntries(community)
    .map((entry) => parseInt(entry, 10))
    .filter((number) => number > 0);

/** Returns the secret with which the reporter can read replies that are not public yet. */
export const findMySecret = (community: string, number: number): string | undefined =>
  readEntries(community)
    .find((entry) => parseInt(entry, 10) === number)
    ?.split(':')[1];

export function rememberMyIssue(community: string, number: number, secret: string): void {
  const others = readEntries(community).filter((entry) => parseInt(entry, 10) !== number);
  const entries = [`${number}:${secret}`, ...others].slice(0, MAX_STORED_ISSUES);
  // If storage is blocked, the owner can still find the issue by the number shown on the screen.
  saveOnDevice(storageKey(community), entries.join(','));
}
