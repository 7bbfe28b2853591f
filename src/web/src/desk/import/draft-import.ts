/** One import: what the service makes of its file now, and changes to the version that was read last. */
import { Refused } from '../../base/api.ts';
import { ask, type Asked, type Schema } from '../../base/asked.ts';
import { api, read, readVersion, type Versioned } from '../client.ts';

export interface ImportPath {
  readonly community: string;
  readonly import: string;
}

interface ImportSeen {
  readonly own: Schema<'RollImport'>;
  /** Why rows wait; `undefined` once the import has ended. */
  readonly causes: Schema<'ImportCauses'> | undefined;
}

export interface DraftImport {
  readonly path: ImportPath;
  readonly asked: Asked<ImportSeen>;
  /** Sends a change, then reads again what the file gives. `send` gets the header with the version. */
  readonly change: <T>(send: (header: { 'If-Match': string }) => Promise<Versioned<T>>) => Promise<T>;
  /** Takes a decision back: all of it, or what it says about a single row. */
  readonly undo: (decision: string) => Promise<unknown>;
}

async function causesOf(path: ImportPath): Promise<Schema<'ImportCauses'> | undefined> {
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
    const [own, causes] = await Promise.all([
      readVersion(api.GET('/api/v1/communities/{community}/roll/imports/{import}', { params: { path } })),
      causesOf(path),
    ]);
    ({ version } = own);
    return { own: own.value, causes };
  });
  const change: DraftImport['change'] = async (send) => {
    try {
      const { value } = await send({ 'If-Match': version });
      await asked.again();
      return value;
    } catch (reason) {
      // A colleague decides about the same file: what is there now takes the place, and what was typed stays.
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
