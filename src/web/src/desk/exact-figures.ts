/** Who may see a secret ballot's exact areas, and how they download the full record. */
import type { Schema } from '../base/query.ts';
import { saveBytes } from '../base/save.ts';
import { download } from './client.ts';
import { rolesIn } from './work.ts';

/** Only decides which buttons to offer, because the service checks the permission. Office staff are supervisors. */
export const maySeeExactFigures = (community: Schema<'CommunityWork'> | undefined): boolean =>
  rolesIn(community).some((role) => role === 'chair' || role === 'supervisor' || role === 'auditor');

export const saveFullRecord = async (community: string, poll: string): Promise<void> =>
  saveBytes(await download(`/api/v1/communities/${community}/polls/${poll}/record`), 'full-record.zip');
