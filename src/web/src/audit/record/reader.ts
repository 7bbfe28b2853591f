/** Opens a record, checking only that it is a zip with a manifest. */
import type { Source } from '../input.ts';
import { Container, findStored, NotAZip } from '../zip/container.ts';
import { limitOf, MANIFEST } from './files.ts';

/** The reason a file is not recognised as a record. Any other problem is reported as a failed check. */
export type NotARecord = 'no-zip' | 'no-manifest';

/** Opens a record's container, or returns the reason why the file is not a record. */
export function openContainer(source: Source): Container | NotARecord {
  try {
    const container = Container.open(source, limitOf);
    return container.lists(MANIFEST) ? container : 'no-manifest';
  } catch (error) {
    if (error instanceof NotAZip) return 'no-zip';
    throw error;
  }
}

/** Finds the fullest record in a filing bundle. Returns undefined if the source is already a record. */
export function findFiledRecord(bundle: Source): { readonly name: string; readonly source: Source } | undefined {
  if (typeof openContainer(bundle) !== 'string') return undefined;

  for (const name of ['full-record.zip', 'record.zip']) {
    const source = findStored(bundle, name);
    if (source) return { name, source };
  }
  return undefined;
}

/** Returns the total size in bytes declared by a record's file headers, or 0 if the source is not a record. */
export function recordSize(source: Source): number {
  const container = openContainer(source);
  if (typeof container === 'string') return 0;
  return container.names.reduce((sum, name) => sum + container.size(name), 0);
}
