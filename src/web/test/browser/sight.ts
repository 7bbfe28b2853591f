/** Checks which elements are visible without scrolling. */
import type { Locator } from '@playwright/test';

/** Counts the elements that are fully inside the viewport and not covered, for example by a fixed footer. */
export const inSight = (elements: Locator): Promise<number> =>
  elements.evaluateAll(
    (all) =>
      all.filter((element) => {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        const isOnTop = (y: number): boolean => element.contains(document.elementFromPoint((left + right) / 2, y));
        return bottom > top && left >= 0 && right <= innerWidth && isOnTop(top + 2) && isOnTop(bottom - 2);
      }).length,
  );
