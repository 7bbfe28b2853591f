/** The API requests for a poll's notices. */
import type { Schema } from '../../base/query.ts';
import { api, versioned } from '../client.ts';

type PollPath = { community: string; poll: string };

const ROUTE = '/api/v1/communities/{community}/polls/{poll}/notices';

/** The list does not report what is missing from each notice. `readNotice` does. */
export async function listNotices(path: PollPath) {
  return (await api.GET(ROUTE, { params: { path, query: { limit: 200 } } })).items;
}

export const readNotice = (path: PollPath, notice: string) =>
  versioned.GET(`${ROUTE}/{notice}`, { params: { path: { ...path, notice } } });

export async function readNotices(path: PollPath, notices: readonly { id: string }[]): Promise<Schema<'Notice'>[]> {
  return Promise.all(notices.map(async ({ id }) => (await readNotice(path, id)).value));
}

export const saveNotice = (path: PollPath, notice: string, version: string, body: Schema<'NoticeDraft'>) =>
  versioned.PUT(`${ROUTE}/{notice}`, { params: { path: { ...path, notice }, header: { 'If-Match': version } }, body });
