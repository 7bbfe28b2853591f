/** Stores the numbers of the issues raised on this device. It uses `localStorage`, because an answer takes days. */

const MAX_STORED_ISSUES = 10;
const storageKey = (community: string): string => `yepiao.issues.${community}`;

/** Newest first. */
export function listMyIssues(community: string): number[] {
  try {
    return (localStorage.getItem(storageKey(community)) ?? '')
      .split(',')
      .map(Number)
      .filter((number) => Number.isInteger(number) && number > 0);
  } catch {
    return [];
  }
}

export function rememberMyIssue(community: string, number: number): void {
  try {
    localStorage.setItem(
      storageKey(community),
      [...new Set([number, ...listMyIssues(community)])].slice(0, MAX_STORED_ISSUES).join(','),
    );
  } catch {
    // The browser blocks storage. The owner can still find the issue by the number shown on the screen.
  }
}
