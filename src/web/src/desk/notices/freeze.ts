import { api, read } from '../client.ts';

/** Makes a draft final, if it is still at this version. */
export async function freeze(
  path: { community: string; poll: string; notice: string },
  version: string,
): Promise<void> {
  await read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/notices/{notice}/freeze', {
      params: { path, header: { 'If-Match': version } },
    }),
  );
}
