import { asRefused, orNone, type Schema } from '../../base/query.ts';
import type { Result } from '../../public/result/shape.ts';
import { api, download } from '../client.ts';

/** Loads a poll's public result, along with the tie-breaking draw if one has been announced. */
export async function readResult(poll: string): Promise<{ result: Result; lot: Schema<'TieLot'> | null }> {
  const params = { path: { poll } };
  const result = await api.GET('/api/v1/public/polls/{poll}/result', { params });
  const isTied = result.certified.items.some(
    (item) => item.type === 'committee' && item.readings.by_rule.ties.length > 0,
  );
  return {
    result,
    lot: isTied ? await orNone(api.GET('/api/v1/public/polls/{poll}/tie-lot', { params })) : null,
  };
}

/** Loads the result with exact areas, and its certificate. Returns nothing once they have been erased. */
export async function readExactResult(
  community: string,
  poll: string,
): Promise<{ result: Result; certificate: Uint8Array } | undefined> {
  try {
    const [result, certificate] = await Promise.all([
      api.GET('/api/v1/communities/{community}/polls/{poll}/result', { params: { path: { community, poll } } }),
      download(`/api/v1/communities/${community}/polls/${poll}/certificate.jws`),
    ]);
    return { result, certificate: new Uint8Array(await certificate.arrayBuffer()) };
  } catch (reason) {
    if (asRefused(reason).status === 410) return undefined;
    throw reason;
  }
}
