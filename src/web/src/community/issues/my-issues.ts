/** Stores the issues raised on this device. It uses `localStorage`, because an answer takes days. */

const MAX_STORED_ISSUES = 10;
const storageKey = (community: string): string => `yepiao.issues.${community}`;

/** Newest first. Each entry is a number, which may be followed by a colon and the issue's secret. */
function readEntries(community: string): string[] {
  try {
    return localStorage.getItem(storageKey(community))?.split(',') ?? [];
  } catch {
    return [];
  }
}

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
  try {
    localStorage.setItem(storageKey(community), entries.join(','));
  } catch {
    // The browser blocks storage. The owner can still find the issue by the number shown on the screen.
  }
}
