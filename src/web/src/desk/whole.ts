/**
 * Lists that a screen needs to their end: a few hundred rows that are counted, grouped, or searched by what the service
 * does not search.
 */
import type { Page } from '../base/asked.ts';

/** Reads page after page. `seen` is told how many rows there are so far. */
export async function readWhole<Row>(
  page: (cursor: string | undefined) => Promise<Page<Row>>,
  seen?: (rows: number) => void,
): Promise<Row[]> {
  const rows: Row[] = [];
  let cursor: string | undefined;
  do {
    const read = await page(cursor);
    rows.push(...read.items);
    cursor = read.next;
    seen?.(rows.length);
  } while (cursor !== undefined);
  return rows;
}
