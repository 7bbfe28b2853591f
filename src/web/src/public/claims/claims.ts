/** API calls for owner registrations and phone number changes. */
import { fetchJson } from '../../base/api.ts';
import type { Form } from '../../base/form.ts';
import { useSession } from '../../base/identity/session.ts';
import type { Schema } from '../../base/query.ts';
import { toUpload, uploadPatiently } from '../../base/upload-queue.ts';
import { withSecret, type Kept } from '../parts/kept.ts';
import { uploadEach, type UploadOutcome } from '../parts/upload-each.ts';

export const MAX_FILES = 6;

const toRoute = (community: string) => `communities/${encodeURIComponent(community)}/claims` as const;

export const cleanPhone = (typed: string): string => typed.replace(/[\s-]/g, '');

/** Whether an SMS can reach this number. */
export const isMainlandMobile = (typed: string): boolean =>
  /^(?:\+?86|0086)?1[3-9]\d{9}$/.test(cleanPhone(typed.normalize('NFKC')));

export function requestCode(community: string, phone: string, key: Form['key']): Promise<Schema<'ClaimantChallenge'>> {
  const body = { phone: cleanPhone(phone) };
  return fetchJson(`${toRoute(community)}/code`, { body, headers: key(body) });
}

export function requestPass(
  community: string,
  { phone, challenge, code }: Schema<'ClaimantProof'>,
  key: Form['key'],
): Promise<Schema<'ClaimantPass'>> {
  const body = { phone: cleanPhone(phone), challenge, code };
  return fetchJson(`${toRoute(community)}/pass`, { body, headers: key(body) });
}

/** Submits a request. With `forOwner`, it also appears in the signed-in owner's My Home. */
export async function fileClaim(
  community: string,
  body: Schema<'NewClaim'>,
  key: Form['key'],
  forOwner: boolean,
): Promise<Schema<'ClaimMade'>> {
  const owner = forOwner ? await useSession(community).findOwner() : undefined;
  return fetchJson(toRoute(community), {
    body,
    withCookies: body.way !== undefined,
    repeat: uploadPatiently,
    headers: { ...key(body), ...(owner && { 'Yepiao-Secret': owner.pass }) },
  });
}

export const toClaimRoute = ({ number }: Pick<Kept, 'number'>) => `claims/${encodeURIComponent(number)}` as const;

export const attachFile = (kept: Kept, file: Blob): Promise<Schema<'StoredFile'>> =>
  fetchJson(`${toClaimRoute(kept)}/files`, { ...toUpload(file), headers: withSecret(kept) });

export const attachPhotos = (kept: Kept, photos: readonly Blob[]): Promise<UploadOutcome<Blob>> =>
  uploadEach(photos, (photo) => attachFile(kept, photo));
