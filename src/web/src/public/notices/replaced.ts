/** Recognises notices about a list of candidates or a result that has since been replaced. */
import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/query.ts';

/** The digest that an up-to-date notice must name, keyed by the kind of notice. */
export type CurrentDigests = Readonly<Record<string, string | undefined>>;

export async function loadCurrentDigests({
  id,
  state,
  candidates,
}: Pick<Schema<'PollSummary'>, 'id' | 'state' | 'candidates'>): Promise<CurrentDigests> {
  const hasResult = ['counted', 'published', 'final', 'filed'].includes(state);
  const result = hasResult ? await fetchJson(`polls/${id}/result`, { fresh: true }) : undefined;
  return { candidates: candidates?.digest, result: result?.certificate_digest };
}

export function isReplaced(
  { kind, names }: Pick<Schema<'Notice'>, 'kind' | 'names'>,
  digests: CurrentDigests | undefined,
): boolean {
  const current = digests?.[kind];
  return current !== undefined && !names.includes(current);
}
