/** Loads complete lists of a few hundred rows, for screens that count, group or search them in the browser. */
import type { Page } from '../base/query.ts';

/** Fetches every page. `onProgress` receives the number of rows loaded so far. */
export async function readWhole<Row>(
  loadPage: (cursor: string | undefined) => Promise<Page<Row>>,
  onProgress?: (rows: number) => void,
): Promise<Row[]> {
  const rows: Row[] = [];
  let cursor: string | undefined;
  do {
    const page = await loadPage(cursor);
    rows.push(...page.items);
    cursor = page.next;
    onProgress?.(rows.length);
  } while (cursor !== undefined);
  return rows;
}
