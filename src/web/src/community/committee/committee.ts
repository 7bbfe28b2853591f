import { fetchJson } from '../../base/api.ts';
import type { Schema } from '../../base/query.ts';
import { path } from '../community.ts';

/** The community's newest committee, or `null` if it has none. */
export const readCommittee = async (): Promise<Schema<'PublicTerm'> | null> =>
  (await fetchJson(path('terms/current'))).term ?? null;
