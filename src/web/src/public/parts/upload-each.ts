import type { Refused } from '../../base/api.ts';
import { asRefused } from '../../base/query.ts';

export interface UploadOutcome<Photo> {
  unsent: Photo[];
  /** The last error. */
  reason?: Refused;
}

/** Uploads every photo, even after a failure, so that a bad one does not hold back the others. */
export async function uploadEach<Photo>(
  photos: readonly Photo[],
  upload: (photo: Photo) => Promise<unknown>,
): Promise<UploadOutcome<Photo>> {
  const outcome: UploadOutcome<Photo> = { unsent: [] };
  for (const photo of photos) {
    try {
      await upload(photo);
    } catch (reason) {
      outcome.unsent.push(photo);
      outcome.reason = asRefused(reason);
    }
  }
  return outcome;
}
