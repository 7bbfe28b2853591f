/** Who may see a secret ballot's exact areas, and how they download the full record. */
import type { Schema } from '../base/query.ts';
import { saveDownload } from './file.ts';
import { rolesIn } from './work.ts';

/** Only decides which buttons to offer, because the service checks the permission. Office staff are supervisors. */
export const maySeeExactFigures = (community: Schema<'CommunityWork'> | undefined): boolean =>
  rolesIn(community).some((role) => role === 'chair' || role === 'supervisor' || role === 'auditor');

export const saveFullRecord = (community: string, poll: string): Promise<void> =>
  saveDownload(`/api/v1/communities/${community}/polls/${poll}/record`, 'full-record.zip');
