import type { Schema } from '../../base/query.ts';

/**
 * Keeps the current box selected until it balances, and then moves to the next. A box that was sealed late is selected
 * only by hand, because an envelope that is scanned into it by mistake is void for good.
 */
export function selectBox(boxes: readonly Schema<'BallotBox'>[], current: string): string {
  if (boxes.some(({ box, state }) => box === current && state === 'scanning')) return current;

  const timely = boxes.filter(({ seal }) => !seal?.late);
  return (timely.find(({ state }) => state === 'scanning') ?? timely[0])?.box ?? '';
}
