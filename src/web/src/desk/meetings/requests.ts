/** The API requests for committee meetings. */
import type { Schema } from '../../base/query.ts';
import { api, fileBody } from '../client.ts';
import type { Meeting } from './meeting.ts';

export const readMeeting = (community: string, meeting: string): Promise<Meeting> =>
  api.GET('/api/v1/communities/{community}/meetings/{meeting}', { params: { path: { community, meeting } } });

export const readAttendance = (community: string): Promise<Schema<'MeetingAttendance'>> =>
  api.GET('/api/v1/communities/{community}/meetings/attendance', { params: { path: { community } } });

/** Returns the path and the `If-Match` header for a request that changes the meeting. */
export const toUpdateParams = (community: string, { id, version }: Meeting) => ({
  path: { community, meeting: id },
  header: { 'If-Match': `"${version}"` },
});

/** Uploads the files one at a time, so that the pages stay in order. The service ignores duplicates. */
export async function uploadScans(path: { community: string; meeting: string }, files: readonly Blob[]): Promise<void> {
  for (const file of files)
    await api.POST('/api/v1/communities/{community}/meetings/{meeting}/scans', { params: { path }, ...fileBody(file) });
}
