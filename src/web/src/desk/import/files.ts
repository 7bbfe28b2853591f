/** Uploads roll files and completed question workbooks. */
import type { Schema } from '../../base/query.ts';
import { fileBody, versioned, type Versioned } from '../client.ts';
import type { ImportPath } from './draft-import.ts';

/** The file extensions offered in the picker. The server detects the format from the content. */
export const SHEETS = '.xlsx,.xls,.et,.csv,.txt,.docx,.htm,.html';

/** The names of files uploaded in this tab, keyed by import id. They are not sent to the server. */
export const fileNames = new Map<string, string>();

/** Starts an import. */
export const sendRoll = (
  community: string,
  file: File,
  header: Readonly<Record<string, string>>,
): Promise<Versioned<Schema<'RollImport'>>> =>
  versioned.POST('/api/v1/communities/{community}/roll/imports', {
    params: { path: { community }, header },
    ...fileBody(file),
  });

/** Uploads the completed question workbook. */
export const sendAnswers = (
  path: ImportPath,
  file: File,
  header: { 'If-Match': string },
): Promise<Versioned<Schema<'RowsDecided'>>> =>
  versioned.POST('/api/v1/communities/{community}/roll/imports/{import}/answers', {
    params: { path, header },
    ...fileBody(file),
  });
