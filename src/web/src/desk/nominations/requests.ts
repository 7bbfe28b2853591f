/** API requests that are shared by several nomination components. */
import type { Schema } from '../../base/query.ts';
import { prepared } from '../../public/parts/photo.ts';
import { fileBody, versioned, type Versioned } from '../client.ts';

export interface NominationPath {
  readonly community: string;
  readonly poll: string;
  readonly nomination: string;
}

type Updated = Promise<Versioned<Schema<'Nomination'>>>;

/** Reads a nomination with its personal data. The access is logged. */
export const openNomination = (path: NominationPath): Promise<Versioned<Schema<'NominationDetails'>>> =>
  versioned.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/look', { params: { path } });

export const sendReview = (path: NominationPath, version: string, body: Schema<'NewReview'>): Updated =>
  versioned.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reviews', {
    params: { path, header: { 'If-Match': version } },
    body,
  });

/** Discards all of a nomination's reviews. */
export const sendReopening = (path: NominationPath, version: string): Updated =>
  versioned.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/reopen', {
    params: { path, header: { 'If-Match': version } },
  });

/** Uploads a photo, which invalidates any existing reviews. */
export async function sendPhoto(path: NominationPath, version: string, photo: Blob): Updated {
  const file = await prepared(photo);
  return versioned.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/photo', {
    params: { path, header: { 'If-Match': version } },
    ...fileBody(file),
  });
}

/** Records that the user checked the nominee's ID in person. Passing `form` also records the signed consent. */
export const sendIdentity = (path: NominationPath, version: string, form?: Schema<'NominationForm'>): Updated =>
  versioned.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/identify', {
    params: { path, header: { 'If-Match': version } },
    body: form ? { form } : {},
  });
