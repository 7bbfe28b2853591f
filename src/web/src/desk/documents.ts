/** Uploads scans and photos to a poll's document folders. */
import { api, fileBody } from './client.ts';

/** The file types that the server accepts, for a file input's `accept` attribute. */
export const SCANS = 'image/jpeg,image/png,image/webp,application/pdf';

interface FolderPath {
  readonly community: string;
  readonly poll: string;
  readonly folder: string;
}

/** Uploads the files one at a time to preserve page order. The server ignores duplicates, so it is safe to retry. */
export async function uploadDocuments(
  path: FolderPath,
  files: readonly File[],
  onAdded?: (id: string) => void,
): Promise<void> {
  for (const file of files) {
    const request = { params: { path }, ...fileBody(file) };
    const { id } = await api.POST('/api/v1/communities/{community}/polls/{poll}/documents/{folder}', request);
    onAdded?.(id);
  }
}

export async function removeDocument(path: FolderPath, file: string): Promise<void> {
  const params = { path: { ...path, file } };
  await api.DELETE('/api/v1/communities/{community}/polls/{poll}/documents/{folder}/{file}', { params });
}
