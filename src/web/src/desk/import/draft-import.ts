/** Loads the state of one import, and sends changes against the last loaded version. */
import { Refused } from '../../base/api.ts';
import { ask, type Asked, type Schema } from '../../base/asked.ts';
import { api, read, readVersion, type Versioned } from '../client.ts';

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
  readonly asked: Asked<ImportState>;
  /** Sends a change and then reloads the import. `send` receives the `If-Match` header. */
  readonly change: <T>(send: (header: { 'If-Match': string }) => Promise<Versioned<T>>) => Promise<T>;
  /** Undoes a decision, either entirely or for a single row. */
  readonly undo: (decision: string) => Promise<unknown>;
}

async function loadCauses(path: ImportPath): Promise<Schema<'ImportCauses'> | undefined> {
  try {
    return await read(
      api.GET('/api/v1/communities/{community}/roll/imports/{import}/causes', {
        params: { path, query: { names: true } },
      }),
    );
  } catch (reason) {
    if (reason instanceof Refused && reason.code === 'import_ended') return undefined;
    throw reason;
  }
}

export function useDraftImport(path: ImportPath): DraftImport {
  let version = '';
  const asked = ask(async () => {
    const [upload, causes] = await Promise.all([
      readVersion(api.GET('/api/v1/communities/{community}/roll/imports/{import}', { params: { path } })),
      loadCauses(path),
    ]);
    ({ version } = upload);
    return { upload: upload.value, causes };
  });

  const change: DraftImport['change'] = async (send) => {
    try {
      const { value } = await send({ 'If-Match': version });
      await asked.again();
      return value;
    } catch (reason) {
      // A colleague changed the same import. Load the latest version and keep the user's input.
      if (reason instanceof Refused && reason.code === 'stale') await asked.again();
      throw reason;
    }
  };

  return {
    path,
    asked,
    change,
    undo: (decision) =>
      change((header) =>
        readVersion(
          api.DELETE('/api/v1/communities/{community}/roll/imports/{import}/decisions/{decision}', {
            params: { path: { ...path, decision }, header },
          }),
        ),
      ),
  };
}
