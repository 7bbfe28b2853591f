import { orNone, type Schema } from '../../base/asked.ts';
import type { Result } from '../../public/result/shape.ts';
import { api, read } from '../client.ts';

/** A counted poll's result, and the lot of its tie if one is announced. */
export async function readResult(poll: string): Promise<{ result: Result; lot: Schema<'TieLot'> | null }> {
  const params = { path: { poll } };
  const result = await read(api.GET('/api/v1/public/polls/{poll}/result', { params }));
  const isTied = result.certified.items.some(
    (item) => item.type === 'committee' && item.readings.by_rule.ties.length > 0,
  );
  return {
    result,
    lot: isTied ? await orNone(read(api.GET('/api/v1/public/polls/{poll}/tie-lot', { params }))) : null,
  };
}
