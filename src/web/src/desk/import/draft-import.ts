/** Loads the state of one import, and sends changes against the last loaded version. */
import { Refused } from '../../base/api.ts';
import { useQuery, type Query, type Schema } from '../../base/query.ts';
import { api, versioned, type Versioned } from '../client.ts';

export interface ImportPath {
  readonly community: string;
  readonly import: string;
}

interface ImportState {
  readonly upload: Schema<'RollImport'>;
  /** The reasons that rows need review, or `undefined` once the import has ended. */
  readonly causes: Schema<'ImportCauses'> | undefined;
}

export interface DraftImport {
  readonly path: ImportPath;
  readonly query: Query<ImportState>;
  /** Sends a change and then reloads the import. `send` receives the `If-Match` header. */
  readonly change: <T>(send: (header: { 'If-Match': string }) => Promise<Versioned<T>>) => Promise<T>;
  /** Undoes a decision, either entirely or for a single row. */
  readonly undo: (decision: string) => Promise<unknown>;
}

async function loadCauses(path: ImportPath): Promise<Schema<'ImportCauses'> | undefined> {
  try {
    return await api.GET('/api/v1/communities/{community}/roll/imports/{import}/causes', {
      params: { path, query: { names: true } },
    });
  } catch (reason) {
    if (reason instanceof Refused && reason.code === 'import_ended') return undefined;
    throw reason;
  }
}

export function useDraftImport(path: ImportPath): DraftImport {
  let version = '';
  const query = useQuery(async () => {
    const [upload, causes] = await Promise.all([
      versioned.GET('/api/v1/communities/{community}/roll/imports/{import}', { params: { path } }),
      loadCauses(path),
    ]);
    ({ version } = upload);
    return { upload: upload.value, causes };
  });

  const change: DraftImport['change'] = async (send) => {
    try {
      const { value } = await send({ 'If-Match': version });
      await query.again();
      return value;
    } catch (reason) {
      // A colleague changed the same import. Load the latest version and keep the user's input.
      if (reason instanceof Refused && reason.code === 'stale') await query.again();
      throw reason;
    }
  };

  return {
    path,
    query,
    change,
    undo: (decision) =>
      change((header) =>
        versioned.DELETE('/api/v1/communities/{community}/roll/imports/{import}/decisions/{decision}', {
          params: { path: { ...path, decision }, header },
        }),
      ),
  };
}
