/** Changes of a nomination that several parts send. */
import type { Schema } from '../../base/asked.ts';
import { prepared } from '../../public/parts/photo.ts';
import { api, readVersion, type Versioned } from '../client.ts';

export interface NominationPath {
  readonly community: string;
  readonly poll: string;
  readonly nomination: string;
}

/** Sends a photo. Reviews of the form become void. */
export async function sendPhoto(
  path: NominationPath,
  version: string,
  photo: Blob,
): Promise<Versioned<Schema<'Nomination'>>> {
  const file = await prepared(photo);
  return readVersion(
    api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/photo', {
      params: { path, header: { 'If-Match': version } },
      headers: { 'Content-Type': 'application/octet-stream' },
      // The types know a file only as a text.
      body: '',
      bodySerializer: () => file,
    }),
  );
}

/** Records that the reader saw the nominee and a document; with `form`, also that the nominee agreed by signing it. */
export const sendIdentity = (
  path: NominationPath,
  version: string,
  form?: Schema<'NominationForm'>,
): Promise<Versioned<Schema<'Nomination'>>> =>
  readVersion(
    api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/identify', {
      params: { path, header: { 'If-Match': version } },
      body: form ? { form } : {},
    }),
  );
