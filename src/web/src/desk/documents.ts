/** Uploads scans and photos to a poll's document folders. */
import { api } from './client.ts';

/** The file types that the server accepts, for a file input's `accept` attribute. */
export const SCANS = 'image/jpeg,image/png,image/webp,application/pdf';

/** Uploads the files one at a time to preserve page order. The server ignores duplicates, so it is safe to retry. */
export async function uploadDocuments(
  path: { community: string; poll: string; folder: string },
  files: readonly File[],
): Promise<void> {
  const headers = { 'Content-Type': 'application/octet-stream' };
  for (const file of files)
    await api.POST('/api/v1/communities/{community}/polls/{poll}/documents/{folder}', {
      params: { path },
      headers,
      body: '',
      bodySerializer: () => file,
    });
}
