/** Loads the state of one import, and sends changes against the last loaded version. */
import { Refused } from '../../base/api.ts';
import { useQuery } from '../../base/query.ts';
import { api, versioned } from '../client.ts';
import { unlessRefused } from '../parts/unless-refused.ts';

export interface ImportPath {
  readonly community: string;
  readonly import: string;
}

export type DraftImport = ReturnType<typeof useDraftImport>;

export const IMPORT_ROUTE = '/api/v1/communities/{community}/roll/imports/{import}';

export function useDraftImport(path: ImportPath) {
  let version = '';
  /** `causes` are the reasons that rows need review, or `undefined` once the import has ended. */
  const query = useQuery(async () => {
    const [upload, causes] = await Promise.all([
      versioned.GET(IMPORT_ROUTE, { params: { path } }),
      unlessRefused(api.GET(`${IMPORT_ROUTE}/causes`, { params: { path, query: { names: true } } }), 'import_ended'),
    ]);
    ({ version } = upload);
    return { upload: upload.value, causes };
  });

  /** Sends a change and then reloads the import. */
  async function change<T>(
    send: (params: { path: ImportPath; header: { 'If-Match': string } }) => Promise<T>,
  ): Promise<T> {
    try {
      const answer = await send({ path, header: { 'If-Match': version } });
      await query.again();
      return answer;
    } catch (reason) {
      // A colleague changed the same import. Load the latest version and keep the user's input.
      if (reason instanceof Refused && reason.code === 'stale') await query.again();
      throw reason;
    }
  }

  /** Undoes a decision, either entirely or for a single row. */
  const undo = (decision: string): Promise<unknown> =>
    change(({ header }) =>
      api.DELETE(`${IMPORT_ROUTE}/decisions/{decision}`, { params: { path: { ...path, decision }, header } }),
    );

  return { path, query, change, undo };
}
