import type { Page } from '../base/query.ts';

/** Fetches every page. */
export async function readWhole<Row>(loadPage: (cursor: string | undefined) => Promise<Page<Row>>): Promise<Row[]> {
  const rows: Row[] = [];
  let cursor: string | undefined;
  do {
    const page = await loadPage(cursor);
    rows.push(...page.items);
    cursor = page.next;
  } while (cursor !== undefined);
  return rows;
}
