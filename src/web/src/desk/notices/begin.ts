import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import { loadWork } from '../work.ts';

/** Creates a draft notice, which the server prefills from the poll's data. */
export async function draftNotice(
  path: { community: string; poll: string },
  body: Schema<'NewNotice'>,
): Promise<Schema<'Notice'>> {
  const draft = await api.POST('/api/v1/communities/{community}/polls/{poll}/notices', { params: { path }, body });
  void loadWork();
  return draft;
}
