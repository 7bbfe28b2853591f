/** The numbers of the issues that were raised on this device. They outlive the tab, because an answer takes days. */

const MAX_KEPT = 10;
const keyOf = (community: string): string => `yepiao.issues.${community}`;

/** Newest first. */
export function listOwn(community: string): number[] {
  try {
    return (localStorage.getItem(keyOf(community)) ?? '')
      .split(',')
      .map(Number)
      .filter((number) => Number.isInteger(number) && number > 0);
  } catch {
    return [];
  }
}

export function keepOwn(community: string, number: number): void {
  try {
    localStorage.setItem(keyOf(community), [...new Set([number, ...listOwn(community)])].slice(0, MAX_KEPT).join(','));
  } catch {
    // The browser forbids storage. The number is on the screen, and finds the issue too.
  }
}
