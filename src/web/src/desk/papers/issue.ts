/** Issues paper ballots, creating their serials as they are needed. */
import { asRefused, type Schema } from '../../base/query.ts';
import { api, read } from '../client.ts';
import type { PaperOverview, PollPath } from './papers.ts';

/** The maximum number of serials that the service creates per request. */
const MAX_BATCH_SIZE = 500;

/** The poll's boxes, or else the contact's office. */
export function suggestBoxNames({ details: { contact }, boxes }: Omit<PaperOverview, 'papers'>): string[] {
  if (boxes.boxes?.length) return boxes.boxes.map(({ box }) => box);

  return contact ? [contact.place] : [];
}

async function addStock(path: PollPath, needed: number): Promise<void> {
  const params = { path };
  const { balance } = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/papers', { params }));
  const count = Math.min(Math.max(1, needed - balance.unused), MAX_BATCH_SIZE);
  await api.POST('/api/v1/communities/{community}/polls/{poll}/papers', { params, body: { count } });
}

/** Returns the new ballots, or none if all `voterCount` voters have one already. */
export async function issuePapers(
  path: PollPath,
  body: Schema<'NewIssue'>,
  voterCount: number,
  header: Readonly<Record<string, string>> = {},
): Promise<Schema<'PaperIssued'>[]> {
  // Another teller may use the new stock first.
  for (;;) {
    try {
      const { papers } = await read(
        api.POST('/api/v1/communities/{community}/polls/{poll}/papers/issue', { params: { path, header }, body }),
      );
      return papers;
    } catch (reason) {
      const { code } = asRefused(reason);
      if (code === 'papers_complete') return [];
      if (code !== 'papers_out') throw reason;
    }

    await addStock(path, voterCount);
  }
}

/** Returns the printable ballots. A building's ballots come with a signature list for each stairwell. */
export function readBallots(path: PollPath, body: Schema<'VotersAsked'>): Promise<string> {
  const params = { path, query: { lists: body.number === undefined } };
  return read(api.POST('/api/v1/communities/{community}/polls/{poll}/papers/forms', { params, body, parseAs: 'text' }));
}
