/** Issues paper ballots, creating their serials as they are needed. */
import { asRefused, type Schema } from '../../base/query.ts';
import { api, readAll } from '../client.ts';
import type { PollPath } from '../parts/place.ts';
import type { PaperOverview } from './papers.ts';

/** The maximum number of serials that the service creates per request. */
const MAX_BATCH_SIZE = 500;

/** The poll's boxes, or else the contact's office. */
export function suggestBoxNames({ details: { contact }, boxes }: Omit<PaperOverview, 'papers'>): string[] {
  if (boxes.boxes?.length) return boxes.boxes.map(({ box }) => box);

  return contact ? [contact.place] : [];
}

async function addStock(path: PollPath, needed: number): Promise<void> {
  const params = { path };
  const { balance } = await api.GET('/api/v1/communities/{community}/polls/{poll}/papers', { params });
  const count = Math.min(Math.max(1, needed - balance.unused), MAX_BATCH_SIZE);
  await api.POST('/api/v1/communities/{community}/polls/{poll}/papers', { params, body: { count } });
}

/** Returns the new ballots. */
export async function issuePapers(
  path: PollPath,
  body: Schema<'NewIssue'>,
  voterCount: number,
  header: Readonly<Record<string, string>> = {},
): Promise<Schema<'PaperIssued'>[]> {
  // Another teller may use the new stock first.
  for (;;) {
    try {
      const { papers } = await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/issue', {
        params: { path, header },
        body,
      });
      return papers;
    } catch (reason) {
      if (asRefused(reason).code !== 'papers_out') throw reason;
    }

    await addStock(path, voterCount);
  }
}

/** Issues a ballot to each of these voters who has none, so that printing can be repeated. */
export async function issueMissingPapers(path: PollPath, numbers: number[], boxNames: string[]): Promise<void> {
  const issueTo = (wanted: number[]): Promise<unknown> =>
    issuePapers(path, { voters: wanted.map((number) => ({ number })), box_names: boxNames }, wanted.length);

  try {
    await issueTo(numbers);
  } catch (reason) {
    if (asRefused(reason).code !== 'paper_issued') throw reason;

    const papers = await readAll('/api/v1/communities/{community}/polls/{poll}/papers/list', { path });
    const holders = new Set(papers.map(({ number }) => number));
    const missing = numbers.filter((number) => !holders.has(number));
    if (missing.length > 0) await issueTo(missing);
  }
}

/** Returns the printable ballots. Several ballots come with a signature list for each stairwell. */
export function readBallots(path: PollPath, body: Schema<'VoterFilter'>): Promise<string> {
  const params = { path, query: { lists: (body.numbers?.length ?? 0) > 1 } };
  return api.POST('/api/v1/communities/{community}/polls/{poll}/papers/forms', { params, body, parseAs: 'text' });
}
