import { orNone, type Schema } from '../../base/query.ts';
import type { Result } from '../../public/result/shape.ts';
import { api, read } from '../client.ts';

/** Loads a poll's result, along with the tie-breaking draw if one has been announced. */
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
