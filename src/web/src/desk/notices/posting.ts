/** Loads and records the photos that show whether notices are posted. */
import type { Schema } from '../../base/query.ts';
import { api, fileBody, readAll } from '../client.ts';
import type { Role } from '../screen.ts';

export interface NoticePath {
  readonly community: string;
  readonly poll: string;
  readonly notice: string;
}

/** A posting location and the status of a group of notices there. */
export interface Board {
  readonly place: string;
  /** The notices that belong here. */
  readonly paths: readonly NoticePath[];
  /** The notices that still need a photo here. */
  readonly missing: readonly NoticePath[];
  /** The notice that `last` refers to. A notice that still needs a photo takes priority. */
  readonly path: NoticePath;
  readonly last: Schema<'Posting'> | undefined;
}

export const mayPost = (roles: readonly Role[]): boolean =>
  roles.some((role) => role !== 'teller' && role !== 'auditor' && role !== 'operator');

async function readLastPostings(path: NoticePath): Promise<Map<string, Schema<'Posting'>>> {
  const all = await readAll('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings', { path });

  const last = new Map<string, Schema<'Posting'>>();
  for (const posting of all) if (posting.at >= (last.get(posting.place)?.at ?? '')) last.set(posting.place, posting);
  return last;
}

export async function readBoards(community: string, notices: readonly Schema<'Notice'>[]): Promise<Board[]> {
  const boards = new Map<string, Board>();
  for (const { id, poll, places } of notices) {
    const path = { community, poll, notice: id };
    const postings = await readLastPostings(path);

    for (const place of places) {
      const last = postings.get(place);
      const board = boards.get(place) ?? { place, paths: [], missing: [], path, last };
      const gap = last?.seen === 'hangs' ? {} : { missing: [...board.missing, path], path, last };
      boards.set(place, { ...board, ...gap, paths: [...board.paths, path] });
    }
  }
  return [...boards.values()];
}

/** Records one photo for each notice that it shows. A retry with the same `key` records nothing twice. */
export async function sendPosting(
  paths: readonly NoticePath[],
  query: { place: string; seen: 'hangs' | 'gone' },
  photo: Blob,
  key: string,
): Promise<void> {
  for (const path of paths) {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings', {
      params: { path, query, header: { 'Idempotency-Key': `${key}-${path.notice}` } },
      ...fileBody(photo),
    });
  }
}
