/** Scans and photos in the folders of a poll. */
import { api } from './client.ts';

/** What the service takes, for a file field. */
export const SCANS = 'image/jpeg,image/png,image/webp,application/pdf';

/**
 * One after another, so that pages keep their order. The service keeps the same file once, so a second attempt doubles
 * nothing.
 */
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
