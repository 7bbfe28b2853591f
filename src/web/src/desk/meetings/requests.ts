/** What the screens of a meeting ask of the service. */
import type { Schema } from '../../base/asked.ts';
import { api, read } from '../client.ts';
import type { Meeting } from './meeting.ts';

export const readMeeting = (community: string, meeting: string): Promise<Meeting> =>
  read(api.GET('/api/v1/communities/{community}/meetings/{meeting}', { params: { path: { community, meeting } } }));

export const readAttendance = (community: string): Promise<Schema<'MeetingAttendance'>> =>
  read(api.GET('/api/v1/communities/{community}/meetings/attendance', { params: { path: { community } } }));

/** The parameters of a request that changes what was read. */
export const toParams = (community: string, { id, version }: Meeting): { path: { community: string; meeting: string }; header: { 'If-Match': string } } => ({
  path: { community, meeting: id },
  header: { 'If-Match': `"${version}"` },
});

/** One after another, so that pages keep their order. The service keeps the same file once. */
export async function uploadScans(path: { community: string; meeting: string }, files: readonly Blob[]): Promise<void> {
  const headers = { 'Content-Type': 'application/octet-stream' };
  for (const file of files)
    await api.POST('/api/v1/communities/{community}/meetings/{meeting}/scans', { params: { path }, headers, body: '', bodySerializer: () => file });
}
